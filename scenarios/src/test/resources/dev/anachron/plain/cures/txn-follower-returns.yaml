name: txn-follower-returns
seed: 1
duration: 60s
cluster: { system: spanner, nodes: 3, settings: { isolation: serializable } }
clients:
  - { name: c, workload: bank, rate: 5/s }
faults:
  - { at: 15s, for: 15s, partition: [[follower], [others]] }
expect: { availability: "= 1", elections: "= 1" }
variants:
  mongodb: { cluster.system: mongodb, cluster.settings.isolation: snapshot }
  cockroachdb: { cluster.system: cockroachdb, cluster.settings.isolation: SERIALIZABLE }
  registers: { cluster: { system: spanner, nodes: 3 }, clients.c.workload: register }
