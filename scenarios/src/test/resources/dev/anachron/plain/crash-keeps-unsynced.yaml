question: Does Raft keep committed writes without fsync?
duration: 6s
cluster:
  protocol: raft
  nodes: 3
  disk: { sync: 10s }
network: { latency: { uniform: 1ms..5ms } }
clients:
  - { name: app, workload: { register: { reads: 50%, values: counted } }, rate: 50/s }
faults:
  - { at: 2s, crash: [n1, n2, n3] }
  - { at: 3s, restart: [n1, n2, n3] }
