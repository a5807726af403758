question: Does reading from the primary after a write hide replica lag from the user?
duration: 8s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async, replay-after: 300ms } }
network: { latency: 2ms }
clients:
  - { name: user, workload: register, rate: 10/s, consistency: { reads: eventual }, routing: roaming }
variants:
  pinned: { clients.user.routing: { sticky-after-write: 1s } }
