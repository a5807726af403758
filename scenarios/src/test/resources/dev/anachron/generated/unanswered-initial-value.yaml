seed: 1140
duration: 3500ms
cluster: { protocol: transactions, settings: { serializable-by: snapshots, initially: 1 }, nodes: 3 }
network: { latency: 5ms }
clients:
  - { name: c1, workload: on-call, rate: 14/s, sees: [n2] }
  - { name: final-n1 }
script:
  - { at: 2900ms, client: final-n1, transaction: [read d1] }
faults:
  - { at: 600ms, pause: [c1] }
