# Right: the sentence on outages names the measured time.
duration: 6s
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: app, workload: register, rate: 20/s }]
faults: [{ at: 1s, for: 2s, crash: majority }]
measure: { from: 4s }
