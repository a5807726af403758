# Right: the answer says once that nothing broke.
duration: 3s
cluster: { protocol: transactions, nodes: 1 }
clients:
  - { name: c, count: 2, workload: bank, rate: 20/s }
faults: [{ at: 1s, for: 1s, crash: n1 }]
variants: { rc: { cluster.settings.isolation: read-committed } }
