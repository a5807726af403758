seed: 5
duration: 3s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: c, workload: register, rate: 20/s } ]
faults: [ { at: 300ms, for: 600ms, crash: [n1, n2] } ]
