duration: 5s
question: Is the store available with a node down?
about: availability
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: c, workload: register, rate: 10/s }]
faults: [{ at: 0s, crash: n3 }]
