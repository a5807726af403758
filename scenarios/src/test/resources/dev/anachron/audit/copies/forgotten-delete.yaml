name: forgotten-delete
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { deletes: forget, anti-entropy: 300ms } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 100ms, client: a, write: { x: 1 } }
  - { at: 500ms, client: a, delete: x }
  - { at: 2500ms, client: a, read: x }
faults:
  - { at: 400ms, for: 300ms, crash: n3 }
