seed: 4064
duration: 1500ms
cluster: { protocol: pbft, nodes: 2, shards: 2 }
clients:
  - { name: c1, workload: { counter: { sums: false, deltas: -5..4 } }, think: 95ms }
  - { name: c2, workload: { counter: { deltas: -5..4 } }, rate: 4/s }
faults:
  - { at: 449ms, for: 85ms, power-cut: [n2] }
  - { at: 450ms, disk: { on: [n2], rollback: 342ms } }
