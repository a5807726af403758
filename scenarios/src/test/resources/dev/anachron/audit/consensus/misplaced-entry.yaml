name: misplaced-entry
duration: 1s
cluster: { protocol: raft, nodes: 3, settings: { bugs: [skip-consistency-check] } }
clients: [{ name: ann }]
script: [{ at: 600ms, client: ann, write: { x: 1 } }, { at: 700ms, client: ann, write: { x: 2 } }]
faults:
  - { at: 400ms, transfer: n1 }
  - { at: 550ms, for: 100ms, partition: [[n3], [n1, n2, ann]] }
  - { at: 640ms, crash: n1 }
  - { at: 660ms, timeout: n2 }
