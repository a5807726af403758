# The backup misses +2 and -2, so its sum is right. In the variants it also misses +5, or has no value at all.
duration: 1s
cluster: { protocol: primary-backup, nodes: 2, settings: { failover: none } }
network: { latency: 5ms }
clients: [{ name: ann, sees: n1 }, { name: bob, sees: n2, consistency: eventual }]
faults: [{ at: 200ms, for: 700ms, partition: [[n1], [n2]] }]
script:
  - { at: 100ms, client: ann, add: { x: 1 } }
  - { at: 300ms, client: ann, add: { x: 2 } }
  - { at: 400ms, client: ann, add: { x: -2 } }
  - { at: 500ms, client: ann, add: { x: 0 } }
  - { at: 800ms, client: bob, read: x }
variants:
  more: { script.4.add.x: 5 }
  nil: { faults.1.at: 50ms, faults.1.for: 850ms }
