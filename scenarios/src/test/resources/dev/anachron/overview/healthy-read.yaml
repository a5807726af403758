question: How long does a Raft read take?
duration: 3s
cluster: { protocol: raft, nodes: 3 }
network: { latency: { uniform: 1ms..3ms } }
clients:
  - { name: app, workload: register, rate: 20/s }
about: latency.read.p50
