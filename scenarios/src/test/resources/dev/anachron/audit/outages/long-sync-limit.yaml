name: long-sync-limit
seed: 1
duration: 4s
cluster: { protocol: zab, nodes: 3, settings: { sync-limit: 2s } }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 20/s, count: 2 }
faults:
  - { at: 600ms, for: 2s, delay: { by: 2ms } }
  - { at: 1s, for: 2800ms, pause: leader }
expect: { unavailable-for: "> 1500ms" }
