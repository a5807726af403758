question: What happens in five minutes with two incidents?
duration: 300s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
network: { latency: { uniform: 1ms..4ms } }
clients:
  - { name: orders, workload: { register: { keys: 1, reads: 0% } }, rate: 10/s }
  - { name: dashboard, workload: { register: { keys: 1, reads: 100% } }, rate: 25/s, sees: [n3], consistency: eventual }
faults:
  - { at: 60s, for: 40s, delay: { by: 800ms, from: n1, to: n3 } }
  - { at: 200s, for: 20s, crash: n3 }
