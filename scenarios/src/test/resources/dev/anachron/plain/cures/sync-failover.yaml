question: Does a synchronous backup take over when the primary crashes?
duration: 20s
base: async
cluster: { protocol: primary-backup, nodes: 3 }
clients:
  - { name: c, workload: register, rate: 20/s }
faults:
  - { at: 2s, crash: primary }
expect: { availability: "> 0.95" }
variants:
  sync: { cluster.settings.replication: sync, expect: { availability: "< 0.2" } }
  semi-sync: { cluster.settings.replication: semi-sync }
