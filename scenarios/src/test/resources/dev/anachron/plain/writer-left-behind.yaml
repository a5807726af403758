question: What does a slow link to one follower do?
duration: 10s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: writer, workload: { register: { keys: 1, reads: 0% } }, rate: 10/s, sees: [n1] }
  - { name: reader, workload: { register: { keys: 1, reads: 100% } }, rate: 50/s, sees: [n3], consistency: eventual }
faults:
  - { at: 1s, for: 2s, delay: { by: 200ms, from: n1, to: n3 } }
