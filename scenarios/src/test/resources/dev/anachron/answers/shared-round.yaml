duration: 2s
measure: { from: 500ms }
cluster: { protocol: raft, nodes: 3 }
network: { latency: { exponential: { mean: 9ms } } }
clients: [{ name: c, workload: register, rate: 50/s, arrivals: open }]
about: latency.read.p50
