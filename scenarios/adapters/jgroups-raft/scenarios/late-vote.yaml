name: jgroups-raft-late-vote
question: Does a vote count only in its own term?
duration: 6s
cluster: { protocol: jgroups-raft, nodes: 3 }
faults:
  # n3 gets no request for votes from n1, and n2 only that of term 1.
  - { at: 0s, loss: { share: 100%, type: VoteRequest, from: n1, to: n3 } }
  - { when: { sent: VoteResponse, on: n2 }, loss: { share: 100%, type: VoteRequest, from: n1 } }
  - { at: 0s, for: 1800ms, hold: { type: VoteResponse, from: n2 } }
  - { when: election, partition: [[n1], [n2, n3]] }
expect: { election-safety: violated }
variants:
  in-time: { faults.3: none, expect.election-safety: holds }
