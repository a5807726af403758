question: What happens to a write that is sent to the leader of the minority?
duration: 5s
cluster: { protocol: raft, nodes: 5 }
network: { latency: 2ms }
clients: [ { name: ann, sees: [n1], timeout: 800ms }, { name: bob } ]
script:
  - { at: 500ms, client: bob, write: { x: 1 } }
  - { at: 1200ms, client: ann, write: { x: 3 } }
  - { at: 2s, client: bob, write: { x: 8 }, asks: n3 }
  - { at: 4s, client: bob, read: x }
faults:
  - { at: 50ms, timeout: n1 }
  - { at: 1s, for: 2s, partition: [[n1, n2, ann], [n3, n4, n5, bob]] }
