name: jgroups-raft-two-removals
question: Does a new leader wait for one change of members before it makes the next?
duration: 5s
cluster: { protocol: jgroups-raft, nodes: 3 }
faults:
  - { at: 2s, membership: { remove: n1 } }
  # n2 leads now, and does not know that the removal of n1 is committed.
  - { at: 2100ms, membership: { remove: n2 } }
  - { at: 2050ms, for: 1s, hold: { type: AppendEntriesRequest, to: n3, at-most: 1 } }
expect: { leader-completeness: violated }
variants:
  later: { faults.2.at: 4s, expect.leader-completeness: holds }
