name: never-repaired
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 100ms, client: a, write: { x: 1 } }
  - { at: 500ms, client: a, write: { x: 2 } }
  - { at: 2500ms, client: b, read: x }
  - { at: 2600ms, client: a, read: x }
faults:
  - { at: 400ms, for: 300ms, crash: n3 }
expect: { convergence: holds }
