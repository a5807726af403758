name: lag-load
duration: 20s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async, replay-after: 100ms } }
clients:
  - { name: w, workload: { register: { reads: 0% } }, rate: 5/s }
  - { name: r, workload: { register: { reads: 100% } }, rate: 20/s, consistency: eventual }
about: stale-share
sweep:
  seeds: 1..3
  vary: { clients.w.rate: [2/s, 5/s, 20/s] }
