question: Can local reads go stale under random faults?
duration: 6s
cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
network: { latency: { uniform: 1ms..5ms } }
clients:
  - { name: c, count: 3, workload: register, rate: 10/s }
nemesis: { from: 1s, havoc: 4s, kinds: { partition: {}, pause: {}, crash: {} } }
expect: { linearizable: holds }
