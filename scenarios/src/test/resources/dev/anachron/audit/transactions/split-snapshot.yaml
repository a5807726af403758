name: split-snapshot
duration: 3s
cluster: { protocol: transactions, nodes: [p, q], settings: { initially: 100, isolation: snapshot-isolation, bugs: [own-snapshots] } }
network: { latency: 5ms }
clients: [ { name: eve, retry: 50ms, timeout: 2500ms }, { name: ann, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 5ms, client: eve, transaction: [read p-a, wait 100ms, read q-b] }
  - { at: 10ms, client: ann, transaction: [add p-a=-30, add q-b=30] }
expect: { snapshot-isolation: violated }
