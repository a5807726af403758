question: How many nodes survive two crashes?
duration: 5s
cluster: { protocol: raft, nodes: 3 }
network: { latency: { uniform: 1ms..4ms } }
clients:
  - { name: c, count: 2, workload: register, rate: 40/s }
faults: [{ at: 2s, crash: [n1, n2] }]
sweep:
  seeds: 1..4
  vary: { cluster.nodes: 3..6 }
