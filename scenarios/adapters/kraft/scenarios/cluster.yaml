name: kraft
question: Does KRaft keep its promises?
duration: 20s
cluster: { protocol: kraft, nodes: 3 }
clients:
  - { name: c, count: 2, workload: { register: { keys: 1 } }, rate: 2/s, timeout: 1s }
