name: even-split
question: What do the clients of this ensemble notice?
seed: 1
duration: 4s
cluster: { protocol: zab, nodes: 5 }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 20/s, count: 2 }
faults:
  - { at: 800ms, crash: n1 }
  - { at: 1500ms, for: 1500ms, partition: [[n2, n3], [n4, n5]] }
expect: { unavailable-for: "< 1s" }
