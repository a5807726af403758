duration: 6s
cluster: { protocol: primary-backup, nodes: 3 }
clients: [{ name: c, workload: register, rate: 20/s, arrivals: open, timeout: 3s, routing: roaming, retry: 3s }]
faults: [{ at: 1s, for: 3s, pause: n1 }]
