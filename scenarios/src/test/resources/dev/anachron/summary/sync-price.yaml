question: What does synchronous replication to another coast cost?
duration: 4s
cluster: { protocol: primary-backup, nodes: 2, settings: { replication: async } }
network: { latency: 1ms, regions: { east: [n1, app], west: [n2] }, between: { east-west: 35ms } }
clients:
  - { name: app, workload: register, rate: 10/s }
base: async
variants:
  sync: { cluster.settings.replication: sync }
