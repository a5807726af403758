# The last read reaches a restarted backup before it has applied its log again.
seed: 1428
duration: 2000ms
cluster: { protocol: primary-backup, nodes: 2 }
network: { latency: { uniform: 3438us..17ms } }
clients:
  - { name: c1, workload: { cart: { until: 160ms } } }
  - { name: c2, workload: { cart: {  } }, think: 186ms, consistency: { reads: eventual }, retry: 18ms }
faults:
  - { at: 1393ms, for: 50ms, power-cut: all }
