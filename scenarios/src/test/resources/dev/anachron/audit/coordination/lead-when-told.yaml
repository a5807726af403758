name: lead-when-told
duration: 1500ms
cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 500ms } }
clients:
  - { name: c1, workload: { election: { bugs: [lead-when-told] } }, think: 200ms }
  - { name: c2, workload: { election: { bugs: [lead-when-told] } }, think: 250ms }
  - { name: c3, workload: { election: { bugs: [lead-when-told] } }, think: 300ms }
faults:
  - { at: 500ms, pause: c2 }
