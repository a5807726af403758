question: Can a leader that was voted out still answer reads?
duration: 10s
cluster: { protocol: raft, nodes: 3, settings: { reads: local, election-timeout: 2s..4s } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: { register: { reads: 100% } }, rate: 20/s }
  - { name: c2, workload: { register: { reads: 0% } }, rate: 10/s }
faults: [{ at: 2s, for: 4s, partition: [[leader, c1], [others, c2]] }]
