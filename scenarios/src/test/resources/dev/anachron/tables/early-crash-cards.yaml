duration: 30s
cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 5s..10s } }
clients: [{ name: c, workload: register, rate: 10/s }]
faults: [{ at: 2s, for: 8s, crash: majority }]
about: unavailable-for
variants:
  whole: { measure: { from: 0s } }
