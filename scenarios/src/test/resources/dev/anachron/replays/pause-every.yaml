question: How long are writes unavailable when the leader has a 3 s GC pause every 10 s?
duration: 30s
cluster: { protocol: raft, nodes: 5 }
clients:
  - { name: app, count: 3, workload: register, rate: 20/s }
faults:
  - { at: 5s, every: 10s, for: 25s, pause: leader }
