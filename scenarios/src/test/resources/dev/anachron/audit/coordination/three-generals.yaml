name: three-generals
duration: 500ms
cluster: { protocol: generals, nodes: 3, settings: { traitors: 1 } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: register, rate: 20/s }
expect: { agreement: holds }
