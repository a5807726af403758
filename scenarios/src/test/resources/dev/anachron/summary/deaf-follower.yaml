question: Can a node that sends but cannot receive disturb the others?
duration: 20s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c, workload: register, rate: 50/s }
faults:
  - { at: 1s, partition: { from: [n1, n2], to: [n3] } }
