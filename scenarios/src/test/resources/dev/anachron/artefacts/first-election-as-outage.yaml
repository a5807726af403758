question: How long is Raft unavailable when a follower or the leader crashes?
duration: 6s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: app, workload: register, rate: 30/s }
faults:
  - { at: 2s, for: 2s, crash: n3 }
about: unavailable-for
base: follower
variants:
  leader: { faults.1.crash: leader }
