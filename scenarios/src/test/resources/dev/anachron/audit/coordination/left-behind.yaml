name: left-behind
duration: 1500ms
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1 } }
clients:
  - { name: c1, sees: [n1], workload: register, rate: 10/s }
faults:
  - { at: 600ms, partition: [[n3], [n1, n2]] }
expect: { behind-for: "< 100ms", messages-per-operation: "< 3" }
