name: participant-restarts
duration: 3s
cluster: { protocol: transactions, nodes: [p, q], settings: { initially: 100 } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [add p-a=-30, add q-b=30, wait 200ms] }
faults: [ { at: 100ms, for: 20ms, crash: q } ]
expect: { aborts: "= 0" }
