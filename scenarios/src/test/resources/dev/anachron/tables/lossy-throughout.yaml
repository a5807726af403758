duration: 5s
question: How long is the outage?
about: unavailable-for
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: c, workload: register, rate: 10/s }]
faults: [{ at: 0s, loss: { share: 1% } }, { at: 2s, for: 1s, crash: leader }]
