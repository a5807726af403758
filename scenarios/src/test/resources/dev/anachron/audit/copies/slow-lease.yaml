name: slow-lease
duration: 2s
cluster: { protocol: raft, nodes: 3, settings: { reads: lease } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n2, n3] } ]
script:
  - { at: 500ms, client: a, write: { x: 1 } }
  - { at: 1500ms, client: b, write: { x: 2 } }
  - { at: 1800ms, client: a, read: x }
faults:
  - { at: 10ms, timeout: n1 }
  - { at: 990ms, clock: { on: n1, drift: -95% } }
  - { at: 1s, partition: [[n1, a], [n2, n3, b]] }
