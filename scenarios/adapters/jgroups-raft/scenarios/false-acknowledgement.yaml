name: jgroups-raft-false-acknowledgement
question: Does a follower acknowledge only the entries that it shares with the leader?
duration: 12s
cluster: { protocol: jgroups-raft, nodes: 3 }
network: { latency: 5ms }
clients:
  - { name: c1, timeout: 100ms }
  - { name: c2, timeout: 500ms }
script:
  - { at: 1500ms, client: c1, write: { x: 1 }, asks: n1 }
  - { at: 2100ms, client: c1, write: { x: 2 }, asks: n1 }
  - { at: 7s, client: c2, write: { x: 3 }, asks: n2 }
faults:
  - { at: 2s, for: 3s, partition: [[n1], [n2, n3]] }
  # n2 leads now. n1 answers its resent entry 1, and the answer is slow.
  - { at: 5s, for: 2100ms, hold: { type: AppendEntriesResponse, from: n1 } }
  - { at: 6900ms, loss: { share: 100%, type: AppendEntriesRequest, from: n2 } }
  - { at: 7200ms, crash: n2 }
expect: { durability: violated }
variants:
  no-second-write: { script.2: none, expect.durability: holds }
