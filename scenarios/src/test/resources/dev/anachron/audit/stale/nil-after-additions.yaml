# A store that had applied the additions would answer 0.
duration: 1s
cluster: { protocol: primary-backup, nodes: 2, settings: { replay-after: 900ms } }
clients: [{ name: c1, consistency: { reads: eventual } }]
script:
  - { at: 100ms, client: c1, add: { stock: 5 } }
  - { at: 200ms, client: c1, add: { stock: -5 } }
  - { at: 300ms, client: c1, read: stock, asks: n2 }
