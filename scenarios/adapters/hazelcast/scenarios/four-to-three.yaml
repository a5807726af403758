name: hazelcast-four-to-three
question: Does a group of four keep its acknowledged writes while a follower is being removed?
duration: 110s
cluster: { protocol: hazelcast, nodes: 4 }
network: { latency: 2ms, fifo: true }
clients:
  - { name: c1, workload: { register: { keys: 1 } }, rate: 1/s, timeout: 1s }
faults:
  - { at: 4s, transfer: n1 }
  # The leader is cut off, and is told to remove n4. Only its own log has the new members.
  - { at: 6s, for: 39s, partition: [[n1], [n2, n3, n4]] }
  - { at: 6100ms, membership: { remove: n4 } }
  # n4 wins. n2 votes for it, but gets none of its entries.
  - { at: 6s, for: 39s, loss: { share: 100%, type: PreVoteRequest, from: [n2, n3] } }
  - { at: 6s, for: 39s, loss: { share: 100%, type: AppendRequest, to: n2 } }
  - { at: 45s, for: 40s, partition: [[n1, n2], [n3, n4]] }
expect: { durability: holds, leader-completeness: holds }
