question: How many acknowledged writes does an async failover lose?
duration: 20s
cluster: { system: redis, nodes: 3, settings: { watchers: 2 } }
network: { latency: 20ms }
clients:
  - { name: app, workload: { register: { reads: 0%, keys: 100 } }, rate: 500/s }
faults:
  - { at: 5s, crash: primary }
