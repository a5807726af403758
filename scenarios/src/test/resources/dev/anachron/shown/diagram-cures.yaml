question: Can a leader that is cut off give an old value?
duration: 5s
base: local
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, reads: local } }
network: { latency: 10ms }
clients: [{ name: ann, sees: n1, retry: 1s, timeout: 500ms }, { name: bob, sees: [n2, n3] }]
script:
  - { at: 1s, client: ann, write: { x: 1 } }
  - { at: 3s, client: bob, write: { x: 2 } }
  - { at: 4s, client: ann, read: x }
faults: [{ at: 2s, partition: [[n1, ann], [n2, n3, bob]] }]
expect: { linearizable: violated }
