duration: 4s
seed: 114
cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 60ms..70ms, heartbeat: 20ms } }
clients: [{ name: c, count: 2, workload: register, rate: 20/s }]
faults: []
about: availability
network: { latency: 80ms }
