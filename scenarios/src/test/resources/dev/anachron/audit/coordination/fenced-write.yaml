name: fenced-write
duration: 1500ms
cluster: { protocol: lock, nodes: [locks, store], settings: { lease: 400ms } }
clients:
  - { name: ann, workload: { lock: { work: 100ms, check: false } }, think: 100ms, retry: 50ms, timeout: 2s }
  - { name: bob, workload: { lock: { work: 100ms, check: false } }, think: 150ms, retry: 50ms, timeout: 2s }
faults:
  - { at: 150ms, for: 800ms, pause: ann }
expect: { refused-writes: "= 0" }
