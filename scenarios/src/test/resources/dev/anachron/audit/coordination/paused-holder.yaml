name: paused-holder
duration: 2s
cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 500ms } }
clients:
  - { name: c1, workload: { lock-queue: { work: 200ms } }, think: 200ms }
  - { name: c2, workload: { lock-queue: { work: 200ms } }, think: 250ms }
  - { name: c3, workload: { lock-queue: { work: 200ms } }, think: 300ms }
faults:
  - { at: 300ms, pause: c1 }
expect: { unavailable-for: "< 300ms" }
