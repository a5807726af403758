name: watchers-down
question: Which is worse for availability, losing the master or losing two sentinels?
duration: 8s
cluster: { protocol: primary-backup, nodes: [r1, r2, s1, s2, s3], settings: { failover: watchers, watchers: 3 } }
clients: [ { name: c1, sees: [r1, r2], workload: register, rate: 20/s } ]
faults:
  - { at: 1s, for: 5s, pause: [s1, s2] }
  - { at: 2s, crash: r1 }
expect: { unavailable-for: "< 1s" }
