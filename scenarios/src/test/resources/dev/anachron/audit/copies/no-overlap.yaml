name: no-overlap
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 100ms, client: a, write: { x: 1 } }
  - { at: 500ms, client: a, write: { x: 2 } }
  - { at: 550ms, client: b, read: x }
faults:
  - { at: 400ms, delay: { by: 200ms, from: n1, to: n3 } }
  - { at: 200ms, for: 50ms, pause: n2 }
