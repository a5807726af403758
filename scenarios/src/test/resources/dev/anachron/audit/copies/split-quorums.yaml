name: split-quorums
question: Do five replicas always return the latest price?
seed: 1
duration: 2s
cluster: { protocol: quorum, nodes: 5, settings: { read-quorum: 2, write-quorum: 2 } }
network: { latency: 2ms }
clients:
  - { name: ann, sees: n1 }
  - { name: bob, sees: n5 }
script:
  - { at: 100ms, client: ann, write: { price: 10 } }
  - { at: 500ms, client: ann, write: { price: 12 } }
  - { at: 800ms, client: bob, read: price }
faults:
  - { at: 400ms, for: 1s, partition: [[n1, n2], [n3, n4, n5]] }
expect: { linearizable: violated }
