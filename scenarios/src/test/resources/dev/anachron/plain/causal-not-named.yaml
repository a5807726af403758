question: Can Carol see Bob's answer before Alice's question?
duration: 3s
cluster:
  protocol: quorum
  nodes: 3
  settings: { read-quorum: 1, write-quorum: 1 }
network:
  latency: 5ms
  links: { n1->n3: 800ms }
clients:
  - { name: alice, sees: [n1] }
  - { name: bob, sees: [n2, n1], consistency: { reads: eventual } }
  - { name: carol, sees: [n3], consistency: { reads: eventual } }
script:
  - { at: 1s, client: alice, write: { question: "Lunch?" } }
  - { at: 1.2s, client: bob, read: question }
  - { at: 1.3s, client: bob, write: { answer: "Yes" } }
  - { at: 1.5s, client: carol, read: answer }
  - { at: 1.6s, client: carol, read: question }
variants:
  one-log: { cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, preferred-starts: true, election-timeout: 2s..3s } } }
