seed: 5
duration: 3s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: c, workload: register, rate: 20/s, sees: [n2], timeout: 30s } ]
