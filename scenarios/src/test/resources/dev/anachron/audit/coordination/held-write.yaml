name: held-write
duration: 1500ms
cluster: { protocol: lock, nodes: [locks, store], settings: { lease: 400ms, fencing: none } }
clients:
  - { name: ann, workload: { lock: { work: 100ms } }, think: 100ms, retry: 50ms, timeout: 2s }
  - { name: bob, workload: { lock: { work: 100ms } }, think: 150ms, retry: 50ms, timeout: 2s }
faults:
  - { at: 150ms, for: 800ms, hold: { from: ann, to: store } }
  - { at: 1200ms, for: 50ms, pause: bob }
expect: { lost-updates: "= 0" }
