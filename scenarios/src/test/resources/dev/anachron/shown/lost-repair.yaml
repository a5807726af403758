# Right: the story tells of the lost Repair, and does not say that the first read repaired nothing.
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 2, write-quorum: 2, read-repair: async } }
network: { latency: 5ms }
clients: [{ name: alice }, { name: bob }, { name: carol }]
script:
  - { at: 100ms, client: alice, write: { x: old }, asks: n1 }
  - { at: 1s, client: alice, write: { x: new }, asks: n1 }
  - { at: 1.1s, client: bob, read: x, asks: n1 }
  - { at: 1.8s, client: carol, read: x, asks: n3 }
faults:
  - { at: 900ms, for: 150ms, delay: { from: n1, to: [n2, n3], by: 1s } }
  - { at: 1112ms, for: 2s, partition: [[n1], [n2, n3]] }
