duration: 3500ms
cluster: { protocol: gossip, settings: { sets: g-set }, nodes: 3 }
clients:
  - { name: c1, workload: { counter: {  } } }
  - { name: c2 }
script:
  - { at: 289ms, client: c2, remove: { likes: 900001 } }
