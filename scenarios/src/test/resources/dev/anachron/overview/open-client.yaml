question: What does a slow disk do under open load?
duration: 12s
cluster: { protocol: raft, nodes: 3, disk: { write: 1ms } }
network: { latency: { uniform: 500us..2ms } }
clients:
  - { name: api, workload: register, arrivals: open, rate: 400/s, retry: 1s }
faults:
  - { at: 4s, for: 3s, disk: { on: all, slow: 6ms } }
