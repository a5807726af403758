name: snapshots-and-elections
question: Does a node still compare logs when a snapshot has emptied its own?
duration: 5s
cluster:
  protocol: program
  nodes: 3
  settings: { rules: raft, complete-facts: true, services: false, redirects: true, private-folders: true, longest-timeout: 300ms }
network: { latency: { uniform: 2ms..8ms } }
clients:
  - { name: c1, workload: { register: { keys: 2, reads: 30%, cas: 30% } }, rate: 25/s, timeout: 2s }
faults:
  - { at: 10ms, timeout: n1 }
  # n3 gets no more entries, and asks for votes right after the first snapshot.
  - { at: 500ms, for: 2s, partition: { from: [n1, n2], to: n3 } }
  - { at: 500ms, for: 2s, clock: { on: n3, drift: -95% } }
  - { when: snapshot, timeout: n3 }
expect:
  linearizable: holds
  election-safety: holds
  state-machine-safety: holds
