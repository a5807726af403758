name: held-copy
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async, failover: none } }
clients: [ { name: ann }, { name: bob } ]
script:
  - { at: 500ms, client: ann, write: { x: 1 } }
  - { at: 1s, client: ann, write: { x: 2 } }
  - { at: 1200ms, client: bob, read: x, consistency: eventual, asks: n3 }
faults:
  - { at: 100ms, for: 100ms, pause: n2 }
  - { at: 900ms, for: 700ms, hold: { from: n1, to: n3 } }
expect: { linearizable: violated }
