seed: 6895
duration: 4900ms
cluster: { protocol: paxos, settings: { group-commit: true, parallel-flush: true }, nodes: 3, disk: { write: { exponential: { mean: 8ms } } } }
network: { latency: { empirical: [2573us, 12ms, 2573us] } }
clients:
  - { name: c1, workload: { register: { cas: 5% } }, rate: 18/s, consistency: { reads: eventual }, sees: [n1] }
  - { name: c2, workload: { register: { cas: 5% } }, think: 142ms, consistency: { reads: eventual } }
  - { name: c3, workload: { register: { cas: 5% } }, think: 245ms, consistency: { reads: eventual }, sees: [n3] }
