name: zab-healthy
seed: 1
duration: 10s
cluster: { protocol: zab, nodes: 3 }
network: { latency: 50ms, clients: 1ms }
clients:
  - { name: c, workload: register, rate: 5/s }
expect: { availability: "= 1" }
