question: Can Eve read the new price and then the old one?
duration: 4s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
clients: [{ name: shop }, { name: eve }]
faults:
  - { at: 1s, partition: [[n1, n2], [n3]] }
script:
  - { at: 500ms, client: shop, write: { price: 1 }, asks: n1 }
  - { at: 1500ms, client: shop, write: { price: 2 }, asks: n1 }
  - { at: 2s, client: eve, read: price, asks: n1 }
  - { at: 2500ms, client: eve, read: price, asks: n3 }
