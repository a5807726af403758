question: How much read latency does a lease save?
duration: 5s
cluster: { protocol: raft, nodes: 5, settings: { reads: read-index } }
network: { latency: 10ms }
clients:
  - { name: web, workload: { register: { reads: 90% } }, rate: 15/s }
base: read-index
variants:
  lease: { cluster.settings.reads: lease }
