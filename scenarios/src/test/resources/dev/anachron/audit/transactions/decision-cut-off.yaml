name: decision-cut-off
duration: 3s
cluster: { protocol: transactions, nodes: [p, q], settings: { initially: 100 } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms }, { name: bob, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [add p-a=-30, add q-b=30] }
  - { at: 100ms, client: bob, transaction: [read q-b] }
faults: [ { at: 35ms, for: 2s, loss: { from: p, to: q, share: 100% } }, { at: 2500ms, for: 50ms, pause: p } ]
expect: { unavailable-for: "< 1s" }
