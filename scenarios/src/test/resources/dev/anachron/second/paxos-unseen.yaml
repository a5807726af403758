duration: 4s
cluster: { protocol: paxos, nodes: 3 }
clients:
  - { name: c1, workload: { register: { reads: 0% } }, rate: 10/s, sees: [n1], timeout: 3s }
  - { name: c2, workload: { register: { reads: 0% } }, rate: 10/s, sees: [n2], timeout: 3s }
