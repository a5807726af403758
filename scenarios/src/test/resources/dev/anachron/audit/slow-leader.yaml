duration: 2s
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: c }]
script: [{ at: 600ms, client: c, write: { x: 1 }, asks: n1 }]
faults: [{ at: 10ms, timeout: n1 }, { at: 500ms, for: 600ms, disk: { on: n1, stall: true } }]
expect: { elections: "< 2" }
