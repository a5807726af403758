name: phantom
duration: 3s
cluster: { protocol: transactions, nodes: 1, settings: { isolation: repeatable-read } }
network: { latency: 5ms }
clients: [ { name: eve, retry: 50ms, timeout: 2500ms }, { name: ann, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: eve, transaction: [read r*, wait 20ms, read r*] }
  - { at: 15ms, client: ann, transaction: [write r1=5] }
expect: { serializable: violated }
