name: lost-while-split
duration: 1500ms
cluster: { protocol: quorum, nodes: 2, settings: { replicas: 2, write-quorum: 1, read-quorum: 1 } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n2] } ]
script:
  - { at: 100ms, client: a, add: { likes: 1 } }
  - { at: 100ms, client: b, add: { likes: 2 } }
  - { at: 400ms, client: a, add: { likes: 4 } }
  - { at: 420ms, client: a, add: { likes: 8 } }
  - { at: 440ms, client: a, add: { likes: 16 } }
  - { at: 500ms, client: b, add: { likes: 32 } }
  - { at: 900ms, client: b, add: { likes: 64 } }
  - { at: 1s, client: b, add: { likes: 128 } }
faults:
  - { at: 300ms, for: 300ms, partition: [[n1], [n2]] }
