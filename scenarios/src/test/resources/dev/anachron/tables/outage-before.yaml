duration: 5s
about: availability
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: c, workload: register, rate: 10/s }]
measure: { from: 3s }
faults: [{ at: 1s, crash: leader }]
