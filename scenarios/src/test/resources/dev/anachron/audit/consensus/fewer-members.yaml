name: fewer-members
seed: 94
duration: 400ms
cluster:
  protocol: raft
  nodes: 4
  settings: { bugs: [half-is-a-majority] }
faults:
  - { at: 200ms, partition: [[leader, n2], [others]] }
  - { at: 200ms, membership: { remove: n4 } }
expect:
  leader-completeness: violated
