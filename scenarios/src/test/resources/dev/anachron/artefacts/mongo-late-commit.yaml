duration: 16s
cluster: { system: mongodb, nodes: 3 }
clients: [{ name: user, consistency: { reads: nearest, writes: "w:majority" } }]
script:
  - { at: 15020ms, client: user, write: { post: 1 } }
  - { at: 15100ms, client: user, read: post, asks: n3 }
variants:
  told: { cluster.settings.tell-commit: true }
