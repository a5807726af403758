duration: 3s
cluster: { protocol: gossip, nodes: 2, settings: { bugs: [greatest-sum] } }
clients: [{ name: a, sees: n1, workload: { counter: { sums: false } }, rate: 10/s }, { name: b, sees: n2, workload: { counter: { sums: false } }, rate: 10/s }]
expect: { lost-additions: "= 0" }
