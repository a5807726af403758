duration: 1500ms
cluster: { protocol: paxos, nodes: 1 }
clients:
  - { name: c2, workload: { username: { work: 55ms } }, rate: 31/s }
