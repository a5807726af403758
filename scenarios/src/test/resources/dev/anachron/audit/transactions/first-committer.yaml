name: first-committer
duration: 3s
cluster: { protocol: transactions, nodes: 1, settings: { initially: 100, isolation: snapshot-isolation } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms }, { name: bob, retry: 50ms, timeout: 2500ms }, { name: eve, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [read a, wait 20ms, write a=a+1] }
  - { at: 11ms, client: bob, transaction: [read a, write a=a+1] }
  - { at: 12ms, client: eve, transaction: [read a, write a=a+1] }
expect: { aborts: "= 0" }
