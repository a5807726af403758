# The old leader reads locally, so its slow clock plays no part.
duration: 3s
cluster:
  protocol: raft
  nodes: 3
  settings: { reads: local, preferred: 1, preferred-starts: true }
  clocks: { n1: { drift: -5% } }
clients: [{ name: ann, sees: n1 }, { name: ben, sees: [n2, n3] }]
faults: [{ at: 500ms, partition: [[n1, ann], [others]] }]
script:
  - { at: 1500ms, client: ben, write: { x: 1 } }
  - { at: 2500ms, client: ann, read: x }
