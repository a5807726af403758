name: long-after-a-failover
seed: 1
duration: 4s
cluster: { protocol: zab, nodes: 3 }
network: { latency: { lognormal: { median: 2ms, p99: 9ms } } }
clients:
  - { name: c1, workload: register, rate: 20/s }
  - { name: c2, workload: register, rate: 20/s }
faults:
  - { at: 1s, for: 1s, disk: { on: leader, full: true } }
  - { at: 1200ms, for: 1500ms, power-cut: n1 }
expect: { unavailable-for: "<= 200ms" }
