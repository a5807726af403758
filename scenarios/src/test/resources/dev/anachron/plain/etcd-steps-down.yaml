duration: 10s
cluster: { system: etcd, nodes: 3 }
clients:
  - { name: c, workload: register, rate: 20/s }
faults:
  - { at: 2200ms, partition: { from: [followers], to: [leader] } }
