question: Does a user see her own writes on a lagging replica?
duration: 8s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async, replay-after: 200ms } }
network: { latency: { uniform: 1ms..4ms } }
clients:
  - { name: user, count: 2, workload: { register: { reads: 80% } }, rate: 20/s, consistency: { reads: eventual }, routing: roaming }
about: read-your-writes
variants:
  sticky: { clients.user.routing: { sticky-after-write: 1s } }
