name: hint-expires
duration: 3s
cluster: { protocol: quorum, nodes: 5, settings: { replicas: 3, sloppy: true, hint-expiry: 500ms } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 500ms, client: a, write: { x: 1 } }
  - { at: 2800ms, client: b, read: x }
faults:
  - { at: 400ms, for: 2s, partition: [[n1, n5, a], [n2, n3, n4, b]] }
