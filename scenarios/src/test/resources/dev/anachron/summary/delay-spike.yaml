question: Can a slow network alone take Raft down?
duration: 7s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: app, workload: register, rate: 20/s }
faults:
  - { at: 2s, for: 2s, delay: { by: 400ms, from: all, to: all } }
