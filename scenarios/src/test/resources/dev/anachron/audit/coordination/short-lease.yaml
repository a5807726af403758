name: short-lease
duration: 1s
cluster: { protocol: lock, nodes: [locks, store], settings: { lease: 100ms, fencing: none } }
clients:
  - { name: ann, workload: { lock: { work: 300ms, check: false } }, think: 100ms, retry: 50ms, timeout: 2s }
  - { name: bob, workload: { lock: { work: 300ms, check: false } }, think: 150ms, retry: 50ms, timeout: 2s }
