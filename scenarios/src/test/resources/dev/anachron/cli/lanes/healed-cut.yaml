name: healed-cut
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
clients: [ { name: a, workload: register, rate: 40/s }, { name: b, workload: register, rate: 40/s } ]
faults:
  - { at: 1s, for: 1500ms, partition: [[n1, a], [n2, n3, b]] }
expect: { durability: violated }
