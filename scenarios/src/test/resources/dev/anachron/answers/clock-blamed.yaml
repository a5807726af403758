seed: 769
duration: 1500ms
cluster:
  protocol: raft
  nodes: 3
  settings: { election-timeout: 100ms..200ms, reads: local, max-staleness: 20ms, session-wait: 100ms, read-after-contact: true, group-commit: true }
  clocks: { n1: { offset: -200ms } }
network: { latency: 1ms }
clients:
  - { name: c1, workload: { cart: { reads: 40%, removals: 40% } }, rate: 8/s, consistency: { reads: eventual } }
  - { name: c2, workload: { cart: { reads: 40%, removals: 40% } }, rate: 15/s, consistency: { reads: eventual } }
faults:
  - { at: 702ms, for: 100ms, crash: leader }
measure: { from: 300ms, until: 1100ms }
