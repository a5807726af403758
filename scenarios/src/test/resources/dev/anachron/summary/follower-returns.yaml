question: Does a follower that returns from a partition interrupt the service?
duration: 6s
cluster: { protocol: raft, nodes: 5 }
network: { latency: 3ms }
clients:
  - { name: app, workload: register, rate: 30/s }
faults:
  - { at: 50ms, timeout: n1 }
  - { at: 1s, for: 2s, partition: [[n5], [others]] }
variants:
  pre-vote: { cluster.settings.pre-vote: true }
