name: one-seed-no-answer
duration: 10s
cluster: { protocol: primary-backup, nodes: 2, settings: { replication: async } }
network: { latency: { lognormal: { median: 1ms, p99: 3ms } } }
clients:
  - { name: c, workload: { register: { reads: 100% } }, rate: 60/s, arrivals: open, sees: n1, retry: 1s }
script: [{ at: 1ms, client: c, write: { x: 1 } }]
faults:
  - { at: 0s, gc: { on: n1, every: { exponential: { mean: 1s } }, pause: { mixture: [{ share: 97%, latency: 10ms }, { share: 3%, latency: 700ms }] } } }
about: latency.read.p99
sweep: { seeds: 1..30 }
