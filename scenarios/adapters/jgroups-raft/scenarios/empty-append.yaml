name: jgroups-raft-empty-append
question: Does a follower apply an entry that the leader does not have?
duration: 10s
cluster: { protocol: jgroups-raft, nodes: 3 }
clients:
  - { name: c1, timeout: 100ms }
  - { name: c2, timeout: 100ms }
  - { name: c3, workload: { register: { keys: 1, reads: 100% } }, rate: 10/s, timeout: 300ms }
script:
  - { at: 2100ms, client: c1, write: { x: 1 }, asks: n1 }
  - { at: 5s, client: c2, write: { x: 2 }, asks: n2 }
faults:
  - { at: 2s, for: 4s, partition: [[n1], [n2, n3, c3]] }
expect: { state-machine-safety: violated }
variants:
  reads-in-the-log: { cluster.settings.reads: set, expect.state-machine-safety: holds }
