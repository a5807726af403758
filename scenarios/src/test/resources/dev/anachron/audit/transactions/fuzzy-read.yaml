name: fuzzy-read
duration: 3s
cluster: { protocol: transactions, nodes: 1, settings: { initially: 100, isolation: read-committed } }
network: { latency: 5ms }
clients: [ { name: eve, retry: 50ms, timeout: 2500ms }, { name: ann, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: eve, transaction: [read a, wait 20ms, read a] }
  - { at: 15ms, client: ann, transaction: [write a=5] }
expect: { repeatable-read: violated }
