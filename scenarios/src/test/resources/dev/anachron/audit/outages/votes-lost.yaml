name: votes-lost
seed: 1
duration: 4s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 20/s, count: 2 }
faults:
  - { at: 800ms, for: 2200ms, loss: { share: 100%, type: VoteReply } }
  - { at: 1200ms, restart: leader }
expect: { unavailable-for: "> 1500ms" }
