about: unavailable-for
question: Two of five Raft nodes are cut off. Who can still work?
duration: 8s
cluster: { protocol: raft, nodes: 5, settings: { preferred: 1 } }
network: { latency: 3ms }
clients:
  - { name: big, workload: register, rate: 20/s }
  - { name: small, workload: register, rate: 20/s }
faults:
  - { at: 2s, for: 3s, partition: [[n1, n2, n3, big], [n4, n5, small]] }
