question: Can a leader that wakes from a GC pause serve an old value?
duration: 4s
cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
network: { latency: 2ms }
clients: [ { name: ann }, { name: bob, sees: [n1], timeout: 2s } ]
script:
  - { at: 500ms, client: ann, write: { price: 10 } }
  - { at: 1600ms, client: ann, write: { price: 12 }, asks: n2 }
  - { at: 1900ms, client: bob, read: price }
faults:
  - { at: 50ms, timeout: n1 }
  - { at: 1s, for: 1s, pause: n1 }
  - { at: 1s, for: 1s, delay: { by: 1s, to: n1, from: [n2, n3] } }
variants:
  read-index: { cluster.settings.reads: read-index }
  lease: { cluster.settings.reads: lease }
