name: half-written
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 3 } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] }, { name: c, sees: [n2] } ]
script:
  - { at: 100ms, client: a, write: { x: 1 } }
  - { at: 500ms, client: a, write: { x: 2 } }
  - { at: 550ms, client: c, read: x }
  - { at: 600ms, client: b, read: x }
faults:
  - { at: 400ms, delay: { by: 200ms, from: n1, to: n3 } }
