duration: 4s
cluster: { protocol: lock, nodes: [lock, storage], settings: { lease: 1s, fencing: none } }
network: { latency: 2ms }
clients:
  - { name: ann, workload: { lock: { work: 150ms, send: 50ms } }, think: 150ms, retry: 50ms, timeout: 2s }
  - { name: ben, workload: { lock: { work: 150ms, send: 50ms } }, think: 150ms, retry: 50ms, timeout: 2s }
faults: [{ at: 330ms, for: 1100ms, pause: ann }]
variants:
  cure: { cluster.settings.fencing: token }
