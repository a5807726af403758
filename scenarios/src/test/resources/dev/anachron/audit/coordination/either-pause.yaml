name: either-pause
duration: 2s
cluster: { protocol: lock, nodes: [locks, store], settings: { lease: 200ms, fencing: none } }
clients:
  - { name: ann, workload: { lock: { work: 100ms, check: false } }, think: 100ms, retry: 50ms }
  - { name: bob, workload: { lock: { work: 100ms, check: false } }, think: 150ms, retry: 50ms }
faults:
  - { at: 150ms, for: 400ms, pause: ann }
  - { at: 1s, for: 800ms, delay: { by: 300ms, to: store } }
