name: one-marker
duration: 1s
cluster: { protocol: primary-backup, nodes: 4, shards: { a: [n1, n2], b: [n3, n4] }, settings: { replication: async } }
clients:
  - { name: bob, sees: [n2, n1, n4, n3], consistency: eventual, guarantee: read-your-writes, markers: one }
  - { name: ann }
script:
  - { at: 100ms, client: ann, write: { x: 1 } }
  - { at: 400ms, client: bob, write: { x: 2 } }
  - { at: 400ms, client: bob, write: { z: 1 } }
  - { at: 400ms, client: bob, read: x, asks: n2 }
faults:
  - { at: 300ms, delay: { by: 200ms, from: n1, to: n2 } }
