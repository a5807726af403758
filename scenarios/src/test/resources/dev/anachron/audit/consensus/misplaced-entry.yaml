name: misplaced-entry
duration: 1s
cluster: { protocol: raft, nodes: 3, settings: { bugs: [skip-consistency-check] } }
clients: [{ name: ann }]
script: [{ at: 600ms, client: ann, write: { x: 1 } }, { at: 626ms, client: ann, write: { x: 2 } }]
faults:
  - { at: 400ms, transfer: n1 }
  - { at: 590ms, for: 35ms, loss: { share: 100%, from: n1, to: n3 } }
