name: unchecked-append
duration: 3s
cluster: { protocol: transactions, nodes: 1, settings: { isolation: snapshot-isolation, bugs: [no-first-committer-wins] } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms }, { name: bob, retry: 50ms, timeout: 2500ms }, { name: eve, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [append l=1, wait 20ms] }
  - { at: 15ms, client: bob, transaction: [append l=2] }
  - { at: 100ms, client: eve, transaction: [read l] }
expect: { durability: violated }
