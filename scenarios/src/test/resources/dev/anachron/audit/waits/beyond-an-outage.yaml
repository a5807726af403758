# Other nodes answer later requests, so the outages are far shorter than the waits at n4.
duration: 4s
cluster: { system: cassandra, nodes: 5 }
clients: [{ name: app, workload: { register: { reads: 100% } }, rate: 80/s, consistency: ONE, timeout: 10s, retry: 10s }]
faults: [{ at: 1s, for: 2s, pause: n4 }]
expect: { unavailable-for: "< 1ms" }
