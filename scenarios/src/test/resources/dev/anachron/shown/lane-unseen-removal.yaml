question: If the leader commits and crashes before it tells the followers, is the entry lost?
duration: 3s
cluster: { protocol: raft, nodes: [S1, S2, S3, S4, S5] }
clients: [{ name: ann }, { name: ben }]
faults:
  - { at: 10ms, timeout: S1 }
  - { at: 900ms, for: 200ms, partition: [[S1, S2, S3], [S4, S5]] }
  - { at: 1006ms, crash: S1 }
  - { at: 1110ms, timeout: S5 }
script:
  - { at: 1s, client: ann, asks: S1, write: { x: 1 } }
  - { at: 2s, client: ben, read: x }
variants:
  no-log-check: { cluster.settings.bugs: [vote-without-log-check] }
