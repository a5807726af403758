question: Does ben see the new room?
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { write-quorum: 2, read-quorum: 1 } }
clients: [{ name: ann }, { name: ben }]
faults: [{ at: 500ms, delay: { by: 1s, from: n1, to: n3 } }]
script:
  - { at: 100ms, client: ann, asks: n1, write: { x: The exam is in room 101 } }
  - { at: 600ms, client: ann, asks: n1, write: { x: The exam is in room 202 } }
  - { at: 700ms, client: ben, asks: n3, read: x }
variants:
  cure: { cluster.settings.read-quorum: 2 }
