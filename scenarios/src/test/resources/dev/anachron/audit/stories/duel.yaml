name: duel
question: Can two Paxos proposers block each other for ever?
duration: 3s
cluster:
  protocol: paxos
  nodes: 5
  settings: { proposers: all, bugs: [no-back-off] }
network: { latency: 10ms }
clients: [ { name: ann, sees: [n1], timeout: 3s }, { name: bob, sees: [n5], timeout: 3s } ]
script:
  - { at: 100ms, client: ann, write: { x: 1 } }
  - { at: 115ms, client: bob, write: { x: 2 } }
expect: { termination: violated }
