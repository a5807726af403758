name: committed-twice
duration: 3s
cluster: { protocol: transactions, nodes: [p, q], settings: { initially: 100, bugs: [forget-decision] } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms }, { name: eve, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [add p-a=-30, add q-b=30] }
  - { at: 2s, client: eve, transaction: [read p-a, read q-b] }
faults: [ { at: 30ms, for: 60ms, loss: { from: p, to: ann, share: 100% } }, { at: 55ms, for: 50ms, crash: p } ]
expect: { serializable: holds }
