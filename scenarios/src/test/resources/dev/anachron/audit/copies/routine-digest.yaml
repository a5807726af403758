name: routine-digest
seed: 1
duration: 3s
cluster: { protocol: multi-primary, nodes: 2 }
network: { latency: 2ms }
clients:
  - { name: ann, sees: n1 }
  - { name: bob, sees: n2 }
script:
  - { at: 300ms, client: ann, insert: { cart: milk } }
  - { at: 500ms, client: bob, insert: { cart: eggs } }
  - { at: 2s, client: ann, read: cart }
faults:
  - { at: 200ms, for: 600ms, partition: [[n1], [n2]] }
expect: { lost-items: "> 0" }
