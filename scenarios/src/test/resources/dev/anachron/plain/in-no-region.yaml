question: Are five nodes slower than three?
duration: 10s
cluster: { protocol: raft, nodes: 3 }
network:
  regions: { us: [n1], eu: [n2], sa: [n3] }
  between: { us-eu: 40ms, us-sa: 40ms, eu-sa: 45ms }
clients:
  - { name: c, workload: register }
variants:
  five: { cluster.nodes: 5 }
