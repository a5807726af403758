name: backup-jam
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: sync } }
clients: [ { name: a, workload: register, rate: 20/s } ]
faults:
  - { at: 1s, for: 2s, jam: { from: n3 } }
  - { at: 1200ms, for: 200ms, pause: n2 }
expect: { unavailable-for: "< 500ms" }
