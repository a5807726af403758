question: Does synchronous replication make reads at a backup fresher?
duration: 10s
base: async
cluster: { protocol: primary-backup, nodes: 3 }
clients:
  - { name: c, workload: register, consistency: eventual, routing: replicas }
expect: { stale-reads: "= 0" }
variants:
  sync: { cluster.settings.replication: sync }
