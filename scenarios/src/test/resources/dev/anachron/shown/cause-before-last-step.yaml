# Right: the answer says that the quorums did not overlap.
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
clients: [{ name: ann }, { name: bob }]
script:
  - { at: 1s, client: ann, write: { x: 1 } }
  - { at: 2s, client: bob, read: x }
faults: [{ at: 0s, partition: [[n1,ann],[n2,n3,bob]] }]
