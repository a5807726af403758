name: cold
question: Which store is most available when nothing fails?
about: availability
duration: 30s
base: mongodb
cluster: { system: mongodb, nodes: 3 }
clients:
  - { name: app, workload: register, rate: 10/s }
variants:
  spanner: { cluster.system: spanner }
  consul: { cluster.system: consul }
  cockroachdb: { cluster.system: cockroachdb }
  etcd: { cluster.system: etcd }
  postgresql: { cluster.system: postgresql }
  started: { cluster.settings: { preferred: 1, preferred-starts: true } }
