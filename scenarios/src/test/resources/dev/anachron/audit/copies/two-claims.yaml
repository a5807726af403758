name: two-claims
duration: 3s
cluster: { protocol: multi-primary, nodes: 3 }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 500ms, client: a, put-if-absent: { seat: 1 } }
  - { at: 501ms, client: b, put-if-absent: { seat: 2 } }
faults:
  - { at: 400ms, for: 1s, partition: [[n1, a], [n2, n3, b]] }
