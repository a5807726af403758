name: unflushed-half
duration: 3s
cluster: { protocol: transactions, nodes: [p, q], disk: { sync: 1s }, settings: { initially: 100 } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms }, { name: eve, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [add p-a=-30, add q-b=30] }
  - { at: 900ms, client: eve, transaction: [read p-a, read q-b] }
faults: [ { at: 200ms, for: 100ms, power-cut: q } ]
expect: { missing-money: "= 0" }
