name: session
lenient: true
duration: 2s
cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 1s } }
clients:
  - { name: a, workload: configuration, consistency: strong }
  - { name: b, workload: configuration, consistency: { reads: strong } }
  - { name: c, workload: register, rate: 5/s, consistency: strong }
  - { name: d, workload: configuration }
