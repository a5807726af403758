question: Do the replicas agree again after the partition heals?
duration: 7s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 2 } }
network: { latency: 2ms }
clients: [ { name: ann, sees: [n1] }, { name: bob, sees: [n3] } ]
script:
  - { at: 500ms, client: ann, write: { x: 1 } }
  - { at: 2s, client: ann, write: { x: 2 } }
  - { at: 6s, client: bob, read: x }
faults:
  - { at: 1s, for: 2s, partition: [[n1, n2], [n3]] }
about: convergence
