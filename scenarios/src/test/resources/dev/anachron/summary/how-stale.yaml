question: How stale can reads at a partitioned follower get?
duration: 6s
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, pre-vote: true } }
network: { latency: 2ms }
clients:
  - { name: writer, workload: { register: { reads: 0% } }, rate: 10/s }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 20/s, sees: [n3], consistency: eventual }
faults:
  - { at: 1500ms, for: 3s, partition: [[n1, n2], [n3]] }
