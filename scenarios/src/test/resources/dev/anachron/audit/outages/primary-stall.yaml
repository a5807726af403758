name: primary-stall
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: semi-sync, failover: none } }
clients: [ { name: a, workload: register, rate: 20/s } ]
faults:
  - { at: 1s, for: 2s, disk: { on: n1, stall: true } }
  - { at: 1500ms, for: 300ms, delay: { to: n2, by: 5ms } }
expect: { unavailable-for: "< 500ms" }
