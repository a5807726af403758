name: first-answer
seed: 1
duration: 2s
cluster: { protocol: quorum, nodes: 3, settings: { read-rule: first-answer } }
network: { latency: 2ms }
clients:
  - { name: ann, sees: n1 }
  - { name: bob, sees: n3 }
script:
  - { at: 100ms, client: ann, write: { x: 1 } }
  - { at: 500ms, client: ann, write: { x: 2 } }
  - { at: 1s, client: bob, read: x }
faults:
  - { at: 400ms, for: 300ms, loss: { share: 100%, to: n3 } }
expect: { linearizable: violated }
