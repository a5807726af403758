# ann reads 1 twice, once before and once after additions that cancel out.
duration: 3s
about: stale-reads
cluster: { protocol: gossip, nodes: 3 }
clients: [{ name: ann }, { name: bob }]
faults: [{ at: 150ms, partition: [[n1],[n2,n3]] }]
script:
  - { at: 10ms, client: bob, add: { x: 1 }, asks: n1 }
  - { at: 200ms, client: bob, add: { x: 5 }, asks: n1 }
  - { at: 300ms, client: bob, add: { x: -5 }, asks: n1 }
  - { at: 400ms, client: ann, read: x, asks: n1 }
  - { at: 500ms, client: ann, read: x, asks: n2 }
