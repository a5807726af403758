duration: 4s
cluster: { protocol: raft, nodes: 1 }
clients: [{ name: c, workload: register, rate: 20/s }]
faults: [{ at: 1s, for: 1s, crash: n1 }]
expect: { leader-changes: "= 0", elections: "= 2" }
