duration: 3s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
network: { latency: 7ms }
clients: [{ name: uma }, { name: vic, consistency: eventual, sees: [n2], retry: 100ms }]
faults: [{ at: 2s, for: 500ms, delay: { by: 180ms, from: [n1, n2], to: [n2, vic] } }]
script:
  - { at: 2100ms, client: uma, write: { x: 1 } }
  - { at: 2149ms, client: vic, read: x }
expect: { staleness.max: "< 1ms" }
