name: kraft-observer
question: Does an observer of KRaft catch up?
duration: 20s
cluster: { protocol: kraft, nodes: 4, settings: { observers: 1, bootstrap-servers: 1 } }
clients:
  - { name: c, count: 2, workload: { register: { keys: 1 } }, rate: 2/s, timeout: 1s }
