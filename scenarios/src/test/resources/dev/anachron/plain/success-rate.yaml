name: success-rate
duration: 10s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: c, workload: register, rate: 50/s, arrivals: open } ]
faults: [ { at: 8s, crash: [n1, n2] } ]
about: ok-fraction
expect: { ok-fraction: "> 85%" }
