name: early
question: How long does a MongoDB failover take?
duration: 30s
cluster: { system: mongodb, nodes: 3 }
clients:
  - { name: app, workload: register, rate: 10/s }
faults:
  - { at: 5s, crash: leader }
