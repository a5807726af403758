name: hazelcast-pre-vote-deadlock
question: Do two healthy members of three elect a leader if one has the higher term and the other the newer log?
duration: 180s
cluster: { protocol: hazelcast, nodes: 3 }
network: { latency: 2ms, fifo: true }
clients:
  - { name: c1, workload: { register: { keys: 1, reads: 0% } }, rate: 1/s, retry: 1s, timeout: 3s }
faults:
  - { at: 4s, transfer: n1 }
  # The leader is cut off with entries that only it has.
  - { at: 6s, for: 34s, partition: [[n1], [n2, n3]] }
  # The others stand for election in vain, so their terms grow. Then the candidate crashes.
  - { at: 6s, for: 34s, loss: { share: 100%, type: VoteResponse } }
  - { at: 6s, for: 34s, loss: { share: 100%, type: PreVoteRequest, from: n2 } }
  - { at: 39s, crash: n3 }
expect: { converged-after: "> 120s" }
variants:
  no-lost-votes: { faults.3: none, expect.converged-after: "<= 60s" }
