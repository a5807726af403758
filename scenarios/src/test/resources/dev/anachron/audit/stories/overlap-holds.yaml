name: overlap-holds
question: Why is the read fresh although n3 missed the write?
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 2, write-quorum: 2 } }
clients: [ { name: ann, sees: [n1] }, { name: bob, sees: [n3] } ]
script:
  - { at: 100ms, client: ann, write: { x: 1 } }
  - { at: 1s, client: ann, write: { x: 2 } }
  - { at: 2s, client: bob, read: x }
faults:
  - { at: 800ms, for: 700ms, crash: n3 }
expect: { linearizable: holds }
