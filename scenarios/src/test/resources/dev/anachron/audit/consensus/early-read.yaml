name: early-read
duration: 1s
cluster: { protocol: raft, nodes: 3, settings: { bugs: [read-before-own-commit], entries-per-message: 1 } }
network: { latency: 1ms, links: { n2-n3: 20ms } }
clients: [{ name: ann, sees: [n1] }, { name: bob, sees: [n2] }]
script:
  - { at: 600ms, client: ann, write: { x: 1 } }
  - { at: 705ms, client: bob, read: x }
faults:
  - { at: 400ms, transfer: n1 }
  - { at: 550ms, for: 100ms, partition: [[n3], [n1, n2]] }
  - { at: 602ms, partition: { from: n1, to: [n2, n3] } }
  - { at: 660ms, timeout: n2 }
