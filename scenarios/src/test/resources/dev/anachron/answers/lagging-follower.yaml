question: How stale are reads at a follower behind a slow link?
duration: 5s
cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 500ms..900ms } }
network: { latency: 2ms }
clients:
  - { name: ann, workload: { register: { reads: 0% } }, rate: 20/s, from: 500ms }
  - { name: bob, sees: [n3], workload: { register: { reads: 100% } }, consistency: eventual, rate: 30/s, from: 500ms }
faults:
  - { at: 50ms, timeout: n1 }
  - { at: 2s, for: 2s, delay: { by: 120ms, from: n1, to: n3 } }
about: staleness.max
