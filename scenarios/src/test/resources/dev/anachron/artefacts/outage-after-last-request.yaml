question: What happens to a write during a short partition?
duration: 30s
cluster: { protocol: quorum, nodes: 3 }
network: { latency: 2ms }
clients: [ { name: ann, sees: [n1] } ]
script:
  - { at: 500ms, client: ann, write: { x: 1 } }
  - { at: 1100ms, client: ann, write: { x: 2 } }
faults:
  - { at: 1s, for: 500ms, partition: [[n1], [n2, n3]] }
