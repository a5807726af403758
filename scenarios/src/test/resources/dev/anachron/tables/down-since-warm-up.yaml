duration: 5s
question: What about it?
about: availability
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: c, workload: register, rate: 10/s }]
measure: { from: 2s, until: 4s }
faults: [{ at: 1s, crash: follower }]
