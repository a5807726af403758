name: short-round
duration: 500ms
cluster: { protocol: generals, nodes: 4, settings: { round: 5ms } }
network: { latency: { uniform: 1ms..30ms } }
clients:
  - { name: c1, workload: register, rate: 20/s }
expect: { agreement: holds }
