name: orphaned-lock
duration: 3s
cluster: { protocol: transactions, nodes: [p, q], settings: { initially: 100 } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms }, { name: bob, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [add p-a=-30, add q-b=30, wait 50ms] }
  - { at: 100ms, client: bob, transaction: [read q-b] }
faults: [ { at: 34ms, crash: p } ]
expect: { latency.write.max: "< 500ms" }
