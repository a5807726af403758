question: Do 500 ms pauses make etcd change its leader?
duration: 15s
cluster: { system: etcd, nodes: 3 }
network: { latency: 1ms }
clients:
  - { name: api, count: 2, workload: register, rate: 30/s }
faults:
  - { at: 4s, gc: { on: leader, pause: 500ms, every: 3s } }
