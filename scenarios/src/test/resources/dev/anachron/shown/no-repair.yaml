# Right: the answer says that the first read had not repaired B, and blames no hint.
question: Without blocking read repair, can two QUORUM reads go back in time?
duration: 8s
cluster: { system: cassandra, nodes: [A, B, C], settings: { read-repair: none } }
clients: [{ name: w }, { name: r }]
faults:
  - { at: 500ms, for: 1s, partition: [[A], [B, C]] }
  - { at: 2s, for: 1s, partition: [[A, B], [C]] }
  - { at: 3s, crash: A }
script:
  - { at: 100ms, client: w, asks: A, write: { v: 0 }, consistency: ALL }
  - { at: 600ms, client: w, asks: A, write: { v: 1 }, consistency: QUORUM }
  - { at: 2500ms, client: r, asks: B, read: v, consistency: QUORUM }
  - { at: 3500ms, client: r, asks: B, read: v, consistency: QUORUM }
variants:
  blocking: { cluster.settings.read-repair: blocking }
  background: { cluster.settings.read-repair: async }
