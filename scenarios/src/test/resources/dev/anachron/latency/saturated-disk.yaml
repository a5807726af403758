question: At what load does a quorum store collapse?
duration: 5s
cluster: { protocol: quorum, nodes: 3, disk: { write: 2ms } }
network: { latency: { uniform: 1ms..4ms } }
clients:
  - { name: c, workload: { register: { reads: 0%, keys: 20 } }, arrivals: open, rate: 100/s }
sweep:
  seeds: 1..4
  vary: { clients.c.rate: [100/s, 300/s, 600/s], cluster.disk.write: [2ms, 4ms] }
