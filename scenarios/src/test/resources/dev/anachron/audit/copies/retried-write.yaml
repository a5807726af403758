name: retried-write
duration: 3s
cluster: { protocol: quorum, nodes: 3 }
clients: [ { name: a, retry: 300ms }, { name: b } ]
script:
  - { at: 500ms, client: a, write: { x: 1 } }
  - { at: 550ms, client: b, read: x }
  - { at: 600ms, client: b, write: { x: 2 } }
  - { at: 1200ms, client: b, read: x }
faults:
  - { at: 490ms, for: 50ms, loss: { share: 100%, to: a } }
