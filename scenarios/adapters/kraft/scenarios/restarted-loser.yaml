name: kraft-restarted-loser
question: Can a node restart in the epoch of an election that it has lost?
duration: 3s
cluster: { protocol: kraft, nodes: 3, on-exception: crash }
network: { latency: 10ms }
faults:
  # n1 and n2 stand in the same epoch. n3 hears from n2 first, and votes for it.
  - { at: 0s, for: 2s, jam: { type: VoteRequest, from: [n1, n2] } }
  - { at: 0s, for: 3s, loss: { share: 100%, type: VoteRequest, from: n3 } }
  - { at: 2s, for: 200ms, delay: { by: 50ms, from: n1, to: n3 } }
  # n3 does not learn who has won.
  - { at: 2s, for: 1s, loss: { share: 100%, type: [BeginQuorumEpochRequest, FetchResponse], to: n3 } }
  # n1 has followed n2. It restarts, and n3 is the first to answer it.
  - { at: 2400ms, for: 600ms, delay: { by: 50ms, from: n2 } }
  - { at: 2500ms, restart: n1 }
expect: { no-exceptions: violated }
variants:
  no-restart: { faults.6: none, expect.no-exceptions: holds }
