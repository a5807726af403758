name: full-disk
seed: 1
duration: 4s
cluster: { protocol: gossip, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: c1, workload: register, rate: 20/s, sees: n2 }
  - { name: c2, workload: register, rate: 20/s, sees: n1 }
faults:
  - { at: 1s, for: 1500ms, disk: { on: n2, full: true } }
  - { at: 1200ms, for: 1s, loss: { share: 30%, type: Push } }
expect: { unavailable-for: "> 1000ms" }
