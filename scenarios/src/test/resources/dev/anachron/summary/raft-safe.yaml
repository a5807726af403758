question: Does Raft stay linearizable when the leader is partitioned away?
duration: 6s
cluster: { protocol: raft, nodes: 5 }
network: { latency: { uniform: 1ms..5ms } }
clients:
  - { name: c, count: 3, workload: register, rate: 15/s }
faults:
  - { at: 2s, for: 2s, partition: [[leader, c1], [others, c2, c3]] }
