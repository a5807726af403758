name: microraft-pre-vote-deadlock
question: Do two healthy nodes of three elect a leader if one has the higher term and the other the newer log?
duration: 120s
cluster: { protocol: microraft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: c1, workload: register, rate: 1/s, retry: 300ms, timeout: 3s }
faults:
  # n1 is cut off while it is a candidate, so its term grows. It restarts as a follower.
  - { at: 6ms, for: 20s, partition: [[n1], [n2, n3]] }
  - { at: 19s, for: 2s, crash: n1 }
  - { at: 20s, crash: leader }
expect: { converged-after: "> 60s" }
variants:
  no-restart: { faults.2: none, expect.converged-after: "<= 60s" }
