duration: 4s
measure: { from: 1s }
cluster: { protocol: raft, nodes: 3, settings: {group-commit: true}, disk: { write: 15ms } }
network: { latency: 2ms }
clients: [{ name: c, workload: register, rate: 100/s, arrivals: open }]
faults: []
about: latency.write.p99
