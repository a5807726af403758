name: rejoin
question: Why is there an election just when the network has healed?
duration: 5s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 5ms }
clients:
  - { name: ann, workload: register, rate: 40/s, from: 600ms }
faults:
  - { at: 50ms, timeout: n1 }
  - { at: 1s, for: 2s, partition: [[n3], [n1, n2]] }
expect: { elections: "> 1" }
