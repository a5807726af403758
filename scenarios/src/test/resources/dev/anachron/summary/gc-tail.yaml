question: What do GC pauses on the leader do to tail latency?
duration: 8s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: c, count: 3, workload: register, rate: 20/s }
faults:
  - { at: 1s, gc: { on: leader, every: 600ms, pause: 80ms } }
