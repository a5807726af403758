name: coordinator-down
duration: 3s
cluster: { protocol: transactions, nodes: [p, q], settings: { initially: 100 } }
network: { latency: 5ms }
clients: [ { name: ann, timeout: 300ms }, { name: bob, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [add p-a=-30, add q-b=30] }
  - { at: 100ms, client: bob, transaction: [add q-b=1] }
faults: [ { at: 34ms, for: 2s, crash: p } ]
expect: { latency.write.max: "< 1s" }
