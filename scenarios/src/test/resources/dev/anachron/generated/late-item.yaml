duration: 1500ms
cluster: { protocol: primary-backup, nodes: 3 }
clients:
  - { name: c1, consistency: { reads: eventual } }
script:
  - { at: 762ms, client: c1, insert: { cart: 900002 } }
  - { at: 777ms, client: c1, read: cart, asks: n3 }
faults:
  - { at: 636ms, for: 192ms, partition: [[n1], [n3]] }
