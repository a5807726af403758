name: microraft-four-to-three
question: Does a group of four keep its acknowledged writes while one member is being removed?
duration: 50s
cluster: { protocol: microraft, nodes: 4 }
network:
  latency: { lognormal: { median: 2ms, p99: 9ms } }
clients:
  - { name: c1, workload: { register: { keys: 1 } }, rate: 1/s, timeout: 1s }
faults:
  - { at: 4s, transfer: n1 }
  # The leader is cut off, and is told to remove n4. Only its own log has the new members.
  - { at: 6s, for: 19s, partition: [[n1], [n2, n3, n4]] }
  - { at: 6100ms, membership: { remove: n4 } }
  # n4 wins. n2 votes for it, but gets none of its entries.
  - { at: 6s, for: 19s, loss: { share: 100%, type: PreVoteRequest, from: [n2, n3] } }
  - { at: 6s, for: 19s, loss: { share: 100%, type: AppendEntriesRequest, to: n2 } }
  - { at: 25s, for: 15s, partition: [[n1, n2], [n3, n4]] }
expect: { durability: violated }
variants:
  no-removal: { faults.3: none, expect.durability: holds }
