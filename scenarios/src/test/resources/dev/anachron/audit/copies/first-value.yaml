name: first-value
duration: 3s
cluster: { protocol: gossip, nodes: 3, settings: { bugs: [first-value-stays] } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 100ms, client: a, write: { x: 1 } }
  - { at: 900ms, client: b, write: { x: 2 } }
  - { at: 2500ms, client: a, read: x }
  - { at: 2600ms, client: b, read: x }
expect: { convergence: holds }
