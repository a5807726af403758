name: read-cost
question: Why are read-index reads slower than lease reads?
duration: 5s
cluster:
  protocol: raft
  nodes: 3
  settings: { reads: read-index, election-timeout: 500ms..900ms }
network: { latency: 30ms, clients: 1ms }
clients:
  - { name: ann, workload: { register: { reads: 90% } }, rate: 10/s, from: 1500ms }
base: read-index
variants:
  lease: { cluster.settings.reads: lease }
about: latency.read.p50
