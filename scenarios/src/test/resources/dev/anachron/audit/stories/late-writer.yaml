name: late-writer
seed: 1
duration: 4s
cluster: { protocol: lock, nodes: [lock, storage], settings: { lease: 500ms, fencing: none } }
network: { latency: { lognormal: { median: 2ms, p99: 9ms } } }
clients:
  - { name: c1, workload: { lock: { work: 150ms, send: 50ms } }, think: 100ms, retry: 50ms, timeout: 2s }
  - { name: c2, workload: { lock: { work: 150ms, send: 50ms } }, think: 100ms, retry: 50ms, timeout: 2s }
faults:
  - { at: 1s, for: 1s, delay: { by: 700ms, from: c1, to: storage } }
  - { at: 1s, for: 1s, jam: { from: c2, to: storage } }
expect: { lost-updates: "= 0" }
