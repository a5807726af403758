question: What does a flapping network cost?
duration: 10s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c, workload: register }
faults:
  - { at: 1s, every: 2s, partition: [[n1, c], [n2, n3]] }
about: availability
sweep: { seeds: 1..3, vary: { faults.1.every: [1s, 2s, 4s] } }
