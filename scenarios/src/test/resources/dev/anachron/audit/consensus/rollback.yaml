name: rollback
duration: 2s
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: ann, sees: [n1, n2] }]
script: [{ at: 700ms, client: ann, write: { x: 1 } }]
faults:
  - { at: 400ms, transfer: n1 }
  - { at: 600ms, for: 300ms, crash: n3 }
  - { at: 800ms, disk: { on: n2, rollback: 200ms } }
  - { at: 850ms, restart: n2 }
  - { at: 850ms, crash: n1 }
