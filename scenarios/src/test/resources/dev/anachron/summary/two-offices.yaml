question: Whose edit survives when two offices edit during a partition?
duration: 5s
cluster: { protocol: multi-primary, nodes: 2, settings: { conflicts: last-write-wins } }
network: { latency: 10ms }
clients: [ { name: ann, sees: [n1] }, { name: bob, sees: [n2] } ]
script:
  - { at: 1200ms, client: ann, write: { title: Draft } }
  - { at: 1500ms, client: bob, write: { title: Final } }
  - { at: 4s, client: ann, read: title }
  - { at: 4s, client: bob, read: title }
faults:
  - { at: 1s, for: 1500ms, partition: [[n1], [n2]] }
