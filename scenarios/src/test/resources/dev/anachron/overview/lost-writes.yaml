question: Are writes lost when an asynchronous primary fails?
duration: 8s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
network: { latency: { uniform: 1ms..4ms } }
clients:
  - { name: c, count: 2, workload: register, rate: 25/s }
faults:
  - { at: 2s, for: 1s, partition: [[n1], [n2, n3]] }
  - { at: 3s, crash: n1 }
variants:
  sync: { cluster.settings.replication: sync }
