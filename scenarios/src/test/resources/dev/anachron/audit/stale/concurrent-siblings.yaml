# Each read lacks the other side's sibling, whatever the clocks say.
duration: 2s
cluster: { protocol: quorum, nodes: 2, settings: { versions: vector-clock, write-quorum: 1, read-quorum: 1 } }
clients: [{ name: ann, sees: n1 }, { name: ben, sees: n2 }]
faults: [{ at: 50ms, partition: [[n1, ann], [n2, ben]] }]
script:
  - { at: 100ms, client: ann, write: { k: tea } }
  - { at: 100ms, client: ben, write: { k: jam } }
  - { at: 900ms, client: ann, read: k }
  - { at: 900ms, client: ben, read: k }
variants:
  fast: { cluster.clocks: { n1: { offset: 1s } } }
  dotted: { cluster.settings.versions: dotted }
  last-write-wins: { cluster.settings.versions: last-write-wins }
