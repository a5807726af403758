question: Does a crashed leader stall the shop for long?
duration: 6s
cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 1500ms..2s, preferred: 1, preferred-starts: true } }
network: { latency: 3ms }
clients:
  - { name: shop, workload: { register: { reads: 0%, values: counted } }, rate: 20/s }
faults:
  - { at: 2500ms, crash: leader }
variants:
  quick: { cluster.settings.election-timeout: 100ms..140ms }
