name: late-release
duration: 2s
cluster: { protocol: lock, nodes: [locks, store], settings: { lease: 400ms, bugs: [release-any-holder] } }
clients:
  - { name: ann, workload: { lock: { work: 300ms } }, think: 100ms, retry: 50ms, timeout: 2s }
  - { name: bob, workload: { lock: { work: 300ms } }, think: 150ms, retry: 50ms, timeout: 2s }
faults:
  - { at: 350ms, for: 250ms, hold: { from: ann, to: locks } }
