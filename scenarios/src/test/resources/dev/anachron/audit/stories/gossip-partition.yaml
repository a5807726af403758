name: gossip-partition
question: Do all replicas agree on the like count in the end?
duration: 5s
cluster: { protocol: gossip, nodes: 3 }
clients:
  - { name: c1, sees: n1, workload: counter, rate: 10/s }
  - { name: c2, sees: n3, workload: counter, rate: 10/s }
faults: [ { at: 1s, for: 2s, partition: [[n1, c1], [n2, n3, c2]] } ]
