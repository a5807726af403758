name: nobody-stands
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { failover: none } }
clients: [ { name: a, workload: register, rate: 20/s } ]
faults:
  - { at: 1s, for: 2s, crash: n1 }
expect: { unavailable-for: "< 500ms" }
