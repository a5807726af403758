question: How does the election timeout change the downtime after the leader freezes?
duration: 15s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: app, workload: register, rate: 50/s }
faults:
  - { at: 6s, for: 6s, pause: leader }
variants:
  medium: { cluster.settings.election-timeout: 500ms..1s }
  long: { cluster.settings.election-timeout: 2s..4s }
