duration: 1s
cluster: { protocol: transactions, nodes: 1, settings: { isolation: read-committed } }
clients:
  - { name: teller, count: 3, workload: bank }
