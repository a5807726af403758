# Right: the story is the failover.
duration: 8s
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: c, workload: register, rate: 50/s, arrivals: open, timeout: 5s, retry: 2s }]
faults: [{ at: 2s, for: 3s, crash: leader }]
