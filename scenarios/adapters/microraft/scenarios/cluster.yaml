name: microraft
question: Does MicroRaft keep its promises?
duration: 20s
cluster: { protocol: microraft, nodes: 4 }
clients:
  - { name: c, count: 2, workload: { register: { keys: 1 } }, rate: 2/s, timeout: 1s }
