question: Can a confirmed payment vanish in a failover?
duration: 5s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
network: { latency: 3ms }
clients:
  - { name: till, workload: counter, rate: 20/s }
faults:
  - { at: 1500ms, for: 1500ms, partition: [[n1, till], [n2, n3]] }
variants:
  semi-sync: { cluster.settings.replication: semi-sync }
