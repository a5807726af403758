name: same-item-twice
duration: 3800ms
cluster: { protocol: transactions, nodes: 4 }
clients:
  - { name: c1 }
  - { name: c2, timeout: 145ms }
  - { name: final-n1 }
script:
  - { at: 856ms, client: c1, transaction: [append n1-l=900001] }
  - { at: 851ms, client: c2, transaction: [append n1-l=900002, wait 418ms, append n1-l=900002] }
  - { at: 3300ms, client: final-n1, transaction: [read n1-l] }
