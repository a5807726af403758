question: With R + W > N, can a read return a write that is still in progress, and may fail?
duration: 4s
cluster: { system: cassandra, nodes: 3 }
clients: [{ name: writer, consistency: QUORUM }, { name: ann, consistency: QUORUM }, { name: ben, consistency: QUORUM }]
faults: [{ at: 500ms, loss: { share: 100%, type: Put, from: n1 } }]
script:
  - { at: 100ms, client: writer, asks: n1, write: { x: 0 } }
  - { at: 1s, client: writer, asks: n1, write: { x: 1 } }
  - { at: 1100ms, client: ann, asks: n2, read: x }
  - { at: 1300ms, client: ben, asks: n3, read: x }
