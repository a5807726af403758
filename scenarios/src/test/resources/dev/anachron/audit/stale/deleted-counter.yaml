# n2 misses the deletion. Its sum of 6 still has the 5, and its own 1 outlasts the merge.
duration: 4s
cluster: { nodes: 2, protocol: gossip }
clients: [{ name: a, sees: n1 }, { name: b, sees: n2 }]
faults: [{ at: 1s, for: 1s, partition: [[n1], [n2]] }]
script:
  - { at: 100ms, client: a, add: { likes: 5 } }
  - { at: 1100ms, client: a, delete: likes }
  - { at: 1300ms, client: b, add: { likes: 1 } }
  - { at: 1400ms, client: b, read: likes }
  - { at: 3000ms, client: a, read: likes }
variants:
  unseen: { script.3.at: 1050ms }
