duration: 3s
cluster: { protocol: multi-primary, nodes: 3, settings: {  } }
network: { latency: 2ms..15ms }
clients:
  - { name: ann, workload: counter, rate: 10/s }
  - { name: bob, workload: counter, rate: 10/s }
faults:
  - { at: 1s, for: 1s, partition: [[n1, ann], [others, bob]] }
variants:
  cure: { cluster.protocol: raft }
