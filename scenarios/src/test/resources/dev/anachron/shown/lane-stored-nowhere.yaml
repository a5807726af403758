duration: 2s
cluster: { protocol: raft, nodes: 3, settings: { bugs: [acknowledge-before-saving] } }
network: { latency: 2ms }
clients: [{ name: ann }]
faults: [{ at: 1s, for: 100ms, crash: all }]
script: [{ at: 990ms, client: ann, write: { x: 1 } }]
