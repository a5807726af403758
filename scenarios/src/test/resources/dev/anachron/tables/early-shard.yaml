seed: 2
duration: 8s
cluster: { protocol: raft, nodes: 6, shards: 2, settings: { election-timeout: 300ms..3s, heartbeat: 200ms } }
clients:
  - { name: c, count: 20, workload: { register: { keys: 4 } }, rate: 20/s, consistency: eventual, routing: roaming, timeout: 50ms }
