name: promoted-alone
seed: 1
duration: 4s
cluster: { protocol: primary-backup, nodes: 2, settings: { failover: alone } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: register, rate: 10/s, sees: n1 }
  - { name: c2, workload: register, rate: 10/s, sees: n2 }
faults:
  - { at: 1s, for: 1500ms, partition: { from: [n1], to: [n2] } }
expect: { linearizable: violated }
