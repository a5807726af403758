name: own-count
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { order: own-count } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 100ms, client: a, write: { x: 1 } }
  - { at: 200ms, client: a, write: { x: 2 } }
  - { at: 500ms, client: b, write: { x: 3 } }
  - { at: 900ms, client: b, read: x }
