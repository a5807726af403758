name: sweep-counts-untested
question: Do the copies agree in the end?
duration: 2s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c, count: 2, workload: register, rate: 20/s }
faults:
  - { at: 1s, partition: [[n1, n2], [n3]] }
