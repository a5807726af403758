duration: 3s
cluster: { protocol: cache, nodes: [origin, mid, edge], settings: { ttl: 100ms }, clocks: { edge: { drift: 10% } } }
clients: [{ name: r, sees: edge, routing: sticky, workload: { register: { keys: 1, reads: 100% } }, rate: 10/s }]
faults: [{ at: 500ms, for: 2s, pause: [origin, mid] }]
expect: { unavailable-for: "< 500ms" }
