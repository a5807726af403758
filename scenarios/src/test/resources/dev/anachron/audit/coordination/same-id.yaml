name: same-id
duration: 300ms
cluster: { protocol: careless, nodes: 2 }
clients:
  - { name: c1, sees: [n1], workload: unique-ids, rate: 20/s }
  - { name: c2, sees: [n2], workload: unique-ids, rate: 20/s }
expect: { unique-ids: holds }
