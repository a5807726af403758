duration: 2s
cluster: { protocol: raft, nodes: 3, settings: { heartbeat: 140ms }, clocks: { n1: { drift: 80% }, n2: { drift: -60% }, n3: { drift: 70% } } }
faults: [{ at: 10ms, timeout: n2 }]
expect: { elections: "< 2" }
