name: item-returns
duration: 3s
cluster: { protocol: gossip, nodes: 3, settings: { bugs: [union-of-sets] } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 100ms, client: a, insert: { cart: eggs } }
  - { at: 900ms, client: b, remove: { cart: eggs } }
  - { at: 2500ms, client: b, read: cart }
expect: { returned-items: "= 0" }
