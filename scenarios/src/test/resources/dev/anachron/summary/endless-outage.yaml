duration: 4s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c1, workload: register, rate: 20/s }
faults:
  - { at: 2s, crash: [n1, n2] }
variants:
  longer: { duration: 6s }
