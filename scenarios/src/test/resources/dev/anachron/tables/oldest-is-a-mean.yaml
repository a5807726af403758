duration: 5s
cluster: { protocol: raft, nodes: 5, settings: { reads: local } }
network: { latency: { uniform: 1ms..5ms } }
clients:
  - { name: strong, workload: { register: { reads: 100% } }, rate: 20/s }
  - { name: weak, workload: { register: { reads: 100% } }, rate: 20/s, consistency: eventual, sees: [n1] }
  - { name: writer, workload: { register: { reads: 0%, values: counted } }, rate: 10/s }
faults:
  - { at: 1s, for: 3s, partition: [[n1, strong, weak], [others, writer]] }
sweep: { seeds: 1..10 }
