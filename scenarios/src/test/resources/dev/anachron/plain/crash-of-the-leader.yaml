duration: 3s
cluster: {protocol: raft, nodes: 3, settings: {}, disk: {sync: 10s}}
clients: [{name: c, workload: register, rate: 20/s}]
faults: [{at: 1s, for: 500ms, crash: leader}]
question: How long is a failover?
