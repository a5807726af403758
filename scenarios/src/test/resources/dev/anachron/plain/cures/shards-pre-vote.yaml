duration: 8s
cluster: { protocol: transactions, nodes: 6, shards: 2, settings: { preferred-starts: true } }
clients:
  - { name: c, workload: bank, rate: 10/s }
faults:
  - { at: 2s, for: 3s, partition: [[n2], [others]] }
expect: { elections: "> 2" }
variants:
  pre-vote: { cluster.settings.pre-vote: true, expect: { elections: "= 2", availability: "= 1" } }
