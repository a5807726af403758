# Right: the answer has the violations, the outage and the cause.
duration: 3s
cluster: { protocol: cache, nodes: 3 }
clients:
  - { name: c, count: 2, workload: register, rate: 20/s }
faults: [{ at: 1s, for: 1s, crash: n1 }]
