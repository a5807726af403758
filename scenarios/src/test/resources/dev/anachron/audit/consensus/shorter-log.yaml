name: shorter-log
duration: 1s
cluster: { protocol: raft, nodes: 3, settings: { bugs: [vote-without-log-check] } }
clients: [{ name: ann }]
script: [{ at: 600ms, client: ann, write: { x: 1 } }]
faults:
  - { at: 400ms, transfer: n1 }
  - { at: 550ms, for: 100ms, partition: [[n3], [n1, n2, ann]] }
  - { at: 640ms, crash: n1 }
  - { at: 660ms, timeout: n3 }
