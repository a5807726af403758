name: lagging-failover
duration: 3s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
clients: [ { name: a } ]
script:
  - { at: 100ms, client: a, write: { x: 1 } }
  - { at: 950ms, client: a, write: { x: 2 } }
  - { at: 2500ms, client: a, read: x }
faults:
  - { at: 900ms, for: 100ms, loss: { share: 100%, from: n1, to: [n2, n3] } }
  - { at: 1s, crash: n1 }
