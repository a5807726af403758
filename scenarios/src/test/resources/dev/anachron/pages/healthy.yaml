question: How fast is a healthy Raft cluster?
duration: 6s
cluster: { protocol: raft, nodes: 3 }
network: { latency: { uniform: 2ms..8ms } }
clients:
  - { name: shop, count: 2, workload: register, rate: 40/s }
