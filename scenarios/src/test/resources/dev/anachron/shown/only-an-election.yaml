# Right: the answer says once that nothing broke.
duration: 3s
cluster: { protocol: raft, nodes: 3 }
faults: [{ at: 1s, for: 1s, crash: leader }]
