# The only read comes as the partition ends, before the replicas have exchanged their carts.
about: lost-items
seed: 3
duration: 7s
cluster:
  protocol: quorum
  nodes: [n1, n2]
  settings: { read-quorum: 1, write-quorum: 1, versions: last-write-wins, anti-entropy: 200ms }
network: { latency: 5ms }
clients: [{ name: alice }, { name: bob }]
script:
  - { at: 1s, client: alice, insert: { cart: tea }, asks: n1 }
  - { at: 2500ms, client: alice, insert: { cart: jam }, asks: n1 }
  - { at: 3s, client: bob, remove: { cart: tea }, asks: n2 }
  - { at: 6s, client: alice, read: cart, asks: n1 }
faults: [{ at: 2s, for: 4s, partition: [[n1, alice], [n2, bob]] }]
