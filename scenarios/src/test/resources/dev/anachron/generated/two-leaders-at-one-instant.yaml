duration: 2000ms
cluster: { protocol: zab, nodes: 6, shards: 2 }
clients:
  - { name: c1, workload: { register: {  } } }
