question: How long may the leader pause before it is replaced?
duration: 5s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: app, workload: register, rate: 30/s }
faults:
  - { at: 2s, for: 100ms, pause: leader }
base: short
variants:
  long: { faults.1.for: 800ms }
