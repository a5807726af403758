name: all-accepted-lost
seed: 1
duration: 4s
cluster: { protocol: paxos, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 20/s, count: 2 }
faults:
  - { at: 800ms, for: 2s, slow: { on: n2, times: 3 } }
  - { at: 1s, for: 1800ms, loss: { share: 100%, type: Accepted } }
expect: { unavailable-for: "> 1400ms" }
