question: Can one node that sends but cannot receive disrupt the cluster?
duration: 10s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c, workload: register, rate: 50/s }
faults:
  - { at: 1ms, timeout: n1 }
  - { at: 2s, for: 6s, partition: { from: [n1, n2], to: [n3] } }
variants:
  pre-vote: { cluster.settings.pre-vote: true }
  check-quorum: { cluster.settings.check-quorum: true }
