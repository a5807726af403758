name: late-answers
duration: 10s
cluster: { protocol: primary-backup, nodes: 1, disk: { write: 10ms } }
clients: [ { name: c, workload: register } ]
about: availability
sweep:
  seeds: 1..3
  vary: { cluster.disk.write: [10ms, 140ms, 160ms, 500ms] }
  also: [unavailable-for, ok-fraction]
