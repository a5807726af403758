question: Can five Raft nodes work when they are split three ways?
duration: 6s
cluster: { protocol: raft, nodes: 5 }
network: { latency: 3ms }
clients:
  - { name: app, workload: register, rate: 20/s }
faults:
  - { at: 2s, for: 2s, partition: [[n1, n2], [n3, n4], [n5]] }
