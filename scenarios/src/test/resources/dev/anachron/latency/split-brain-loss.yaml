question: How many writes does a split brain lose?
duration: 5s
cluster: { protocol: primary-backup, nodes: 3 }
network: { latency: { uniform: 1ms..4ms } }
clients:
  - { name: a, workload: register, rate: 20/s }
  - { name: b, workload: register, rate: 20/s }
faults: [{ at: 1s, for: 1s, partition: [[n1, a], [others, b]] }]
sweep:
  seeds: 1..4
  vary: { faults.1.for: [200ms, 1s, 2s], cluster.settings.replication: [async, semi-sync] }
