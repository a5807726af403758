# Another client's later addition would cancel c2's, but a counter with both has a value.
duration: 1s
cluster: { protocol: gossip, nodes: 2 }
clients: [{ name: c1 }, { name: c2 }]
faults: [{ at: 0s, partition: [[n1], [n2]] }]
script:
  - { at: 510ms, client: c2, add: { x: -1 }, asks: n2 }
  - { at: 570ms, client: c2, read: x, asks: n1 }
  - { at: 600ms, client: c1, add: { x: 1 }, asks: n1 }
