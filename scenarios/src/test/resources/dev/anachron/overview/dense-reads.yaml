question: What does packet loss do to latency?
duration: 60s
cluster: { protocol: raft, nodes: 3 }
network: { latency: { uniform: 2ms..6ms } }
clients:
  - { name: web, count: 5, workload: { register: { reads: 70% } }, rate: 20/s }
faults:
  - { at: 10s, for: 10s, loss: { share: 5% } }
  - { at: 35s, for: 10s, loss: { share: 30% } }
