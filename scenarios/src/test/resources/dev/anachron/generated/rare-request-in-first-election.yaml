duration: 1500ms
cluster: { protocol: raft, nodes: 6 }
clients:
  - { name: c1, workload: { username: { work: 394ms } } }
