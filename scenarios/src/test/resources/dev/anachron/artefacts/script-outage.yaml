question: Can a write that timed out be read?
duration: 60s
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: a }, { name: b }]
faults:
  - { at: 900ms, for: 2s, partition: { from: [all], to: [a] } }
script:
  - { at: 1s, client: a, write: { x: 1 } }
  - { at: 4s, client: b, read: x }
