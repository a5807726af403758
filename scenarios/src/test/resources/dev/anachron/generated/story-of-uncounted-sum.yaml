seed: 6347
duration: 2500ms
cluster: { protocol: gossip, settings: { bugs: [union-of-sets] }, nodes: 4 }
network: { latency: { uniform: 3851us..11ms } }
clients:
  - { name: c1, workload: { counter: { deltas: -5..4 } }, rate: 24/s, waits: false, routing: roaming }
