name: intermediate-read
duration: 3s
cluster: { protocol: transactions, nodes: 1, settings: { initially: 100, isolation: read-uncommitted } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms }, { name: eve, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [write a=1, wait 20ms, write a=2] }
  - { at: 20ms, client: eve, transaction: [read a] }
expect: { read-committed: violated }
