name: jgroups-raft-abandoned-election
question: Does a majority serve again after the coordinator crashes during an election?
duration: 25s
cluster: { protocol: jgroups-raft, nodes: 3 }
clients:
  - { name: c1, workload: { register: { keys: 1, reads: 0% } }, rate: 0.5/s, timeout: 500ms }
faults:
  - { at: 2s, for: 3s, partition: [[n1], [n2, n3, c1]] }
  # n2 leads. n1 returns as the coordinator, and only n3 gets its request for votes.
  - { at: 5s, loss: { share: 100%, type: [VoteRequest, LeaderElected], from: [n1, n2], to: [n1, n2] } }
  - { at: 5s, when: { sent: VoteResponse, on: n3 }, crash: n1 }
expect: { unavailable-for: "> 12s" }
variants:
  no-crash: { faults.3: none, faults.2.for: 1s, expect.unavailable-for: "< 8s" }
