duration: 3s
cluster: { protocol: quorum, nodes: 3 }
clients: [{ name: a, sees: n1 }, { name: b, sees: n2 }]
script:
  - { at: 100ms, client: a, add: { likes: 1 } }
  - { at: 100ms, client: b, add: { likes: 1 } }
  - { at: 1s, client: a, read: likes }
