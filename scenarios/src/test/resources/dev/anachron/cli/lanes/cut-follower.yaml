name: cut-follower
duration: 4s
cluster: { protocol: raft, nodes: 9, settings: { pre-vote: true } }
clients: [ { name: ann }, { name: bob } ]
script:
  - { at: 1500ms, client: ann, write: { x: 2 } }
  - { at: 2s, client: bob, read: x, consistency: eventual, asks: n9 }
faults:
  - { at: 500ms, transfer: n1 }
  - { at: 1s, for: 2s, partition: [[n9, n8], [n1, n2, n3, n4, n5, n6, n7]] }
expect: { linearizable: violated }
