name: repair
question: Can a read mend a replica?
story: One replica misses a write. A later read notices it.
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 2, write-quorum: 2, read-repair: blocking } }
network: { latency: 10ms }
clients: [{ name: ann }, { name: bob }]
script:
  - { at: 100ms, client: ann, write: { x: 1 }, asks: n1 }
  - { at: 600ms, client: ann, write: { x: 2 }, asks: n1 }
  - { at: 1500ms, client: bob, read: x, asks: n3 }
faults:
  - { at: 500ms, for: 500ms, partition: [[n3], [n1, n2]] }
