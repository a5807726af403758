name: forgotten-lock
duration: 1s
cluster: { protocol: lock, nodes: [locks, store], settings: { lease: 1s }, disk: { sync: 1s } }
clients:
  - { name: ann, workload: { lock: { work: 500ms } }, think: 100ms, retry: 50ms, timeout: 2s }
  - { name: bob, workload: { lock: { work: 500ms } }, think: 150ms, retry: 50ms, timeout: 2s }
faults:
  - { at: 200ms, for: 50ms, power-cut: locks }
