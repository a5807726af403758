name: jgroups-raft-forgotten-vote
question: Does a node vote twice in one term after a power cut?
duration: 8s
cluster: { protocol: jgroups-raft, nodes: 3 }
faults:
  - { at: 0s, for: 2s, partition: [[n1, n2], [n3]] }
  - { at: 2s, for: 100ms, power-cut: n2 }
  - { at: 2s, partition: [[n1], [n2, n3]] }
expect: { election-safety: violated }
variants:
  flushed: { cluster.settings.flush-votes: true, expect.election-safety: holds }
