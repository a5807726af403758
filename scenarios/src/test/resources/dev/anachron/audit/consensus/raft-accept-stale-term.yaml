name: raft-accept-stale-term-smallest
seed: 849808
duration: 500ms
cluster:
  protocol: raft
  nodes: 3
  settings: { bugs: [accept-stale-term] }
clients:
  - { name: c3 }
script:
  - { at: 200ms, client: c3, write: { x: 1 } }
faults:
  - { at: 200ms, for: 208ms, hold: { from: leader, to: all } }
expect:
  acknowledged-entries-stay: violated
