question: Does etcd survive the loss of two machines?
duration: 12s
cluster: { system: etcd, nodes: 3 }
network: { latency: 1ms }
clients:
  - { name: kube, workload: register, rate: 10/s }
faults:
  - { at: 4s, for: 3s, crash: [n2, n3] }
base: three
variants:
  five: { cluster.nodes: 5 }
