question: Does reading from the primary after a write show me my own writes?
duration: 10s
cluster: { protocol: primary-backup, nodes: 3, settings: { replay-after: 500ms } }
network: { regions: { eu: [n1], us: [n2, n3, c] }, between: { eu-us: 70ms } }
clients:
  - { name: c, workload: register, consistency: eventual, routing: sticky-after-write }
expect: { stale-reads: "= 0", read-your-writes: holds }
variants:
  leader: { clients.c.routing: leader }
  nearer: { network.between.eu-us: 40ms }
