question: How long is Raft unavailable when its leader is cut off?
duration: 8s
cluster: { protocol: raft, nodes: 3 }
network: { latency: { uniform: 1ms..5ms } }
clients:
  - { name: app, workload: register, rate: 30/s }
faults:
  - { at: 3s, for: 3s, partition: [[leader], [others, app]] }
variants:
  patient: { cluster.settings.election-timeout: 1s..2s }
