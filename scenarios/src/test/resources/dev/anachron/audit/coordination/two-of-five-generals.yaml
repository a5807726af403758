name: two-of-five-generals
duration: 500ms
cluster: { protocol: generals, nodes: 5, settings: { depth: 2, traitors: 2 } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: register, rate: 20/s }
expect: { agreement: holds }
