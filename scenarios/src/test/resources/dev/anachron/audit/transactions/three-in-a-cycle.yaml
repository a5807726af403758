name: three-in-a-cycle
duration: 3s
cluster: { protocol: transactions, nodes: 1, settings: { initially: 100, deadlock-victim: smallest } }
network: { latency: 5ms }
clients: [ { name: ann, retry: 50ms, timeout: 2500ms }, { name: bob, retry: 50ms, timeout: 2500ms }, { name: eve, retry: 50ms, timeout: 2500ms } ]
script:
  - { at: 10ms, client: ann, transaction: [add a=1, wait 20ms, add b=1] }
  - { at: 11ms, client: bob, transaction: [add b=1, wait 20ms, add c=1] }
  - { at: 12ms, client: eve, transaction: [add c=1, wait 20ms, add a=1] }
expect: { aborts: "= 0" }
