name: degraded
seed: 1
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: semi-sync, degrade-after: 50ms } }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 20/s, count: 2 }
faults:
  - { at: 900ms, for: 2s, clock: { on: n3, jump: 400ms } }
  - { at: 1s, for: 280ms, loss: { share: 100%, type: Replicate } }
  - { at: 1270ms, crash: n1 }
expect: { durability: violated }
