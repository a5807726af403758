name: txn-healthy
seed: 1
duration: 10s
cluster: { system: spanner, nodes: 3, settings: { isolation: serializable } }
clients:
  - { name: c, workload: bank, rate: 5/s }
expect: { availability: "= 1" }
