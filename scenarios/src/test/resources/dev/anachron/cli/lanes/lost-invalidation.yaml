name: lost-invalidation
duration: 4s
cluster: { protocol: cache, nodes: [origin, edge], settings: { ttl: 2s, invalidate: true } }
clients: [ { name: editor, sees: [origin] }, { name: reader, sees: [edge] } ]
script:
  - { at: 100ms, client: editor, write: { price: 10 } }
  - { at: 500ms, client: reader, read: price }
  - { at: 1s, client: editor, write: { price: 12 } }
  - { at: 1500ms, client: reader, read: price }
faults:
  - { at: 900ms, for: 300ms, loss: { share: 100%, from: origin, to: edge } }
expect: { linearizable: violated }
