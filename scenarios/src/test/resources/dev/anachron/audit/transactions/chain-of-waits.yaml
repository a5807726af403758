name: chain-of-waits
duration: 3s
cluster: { protocol: transactions, nodes: 1, settings: { initially: 100, unlimited-lock-waits: true } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms }, { name: bob, retry: 50ms, timeout: 2500ms }, { name: eve, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [write a=1, wait 1500ms] }
  - { at: 11ms, client: bob, transaction: [write b=1, write a=2, wait 9ms] }
  - { at: 14ms, client: eve, transaction: [read b, wait 9ms] }
expect: { latency.write.max: "< 1s" }
