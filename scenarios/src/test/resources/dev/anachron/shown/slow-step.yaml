question: How long does the write wait after the leader's crash?
duration: 8s
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: ann, timeout: 5s }]
faults: [{ at: 1500ms, for: 3s, crash: majority }]
script:
  - { at: 1s, client: ann, write: { x: 1 } }
  - { at: 2s, client: ann, write: { x: 2 } }
  - { at: 7s, client: ann, read: x }
