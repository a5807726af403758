name: jammed-claim
seed: 1
duration: 3s
cluster: { protocol: multi-primary, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: ann, sees: n1 }
  - { name: bob, sees: n2 }
script:
  - { at: 1100ms, client: ann, put-if-absent: { seat: 1 } }
  - { at: 1300ms, client: bob, put-if-absent: { seat: 2 } }
faults:
  - { at: 800ms, for: 2s, slow: { on: n3, times: 3 } }
  - { at: 1s, for: 600ms, jam: { type: Changes } }
expect: { linearizable: violated }
