name: herd
duration: 1500ms
cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 500ms } }
clients:
  - { name: c1, workload: { election: { bugs: [watch-first] } }, think: 200ms }
  - { name: c2, workload: { election: { bugs: [watch-first] } }, think: 250ms }
  - { name: c3, workload: { election: { bugs: [watch-first] } }, think: 300ms }
  - { name: c4, workload: { election: { bugs: [watch-first] } }, think: 350ms }
faults:
  - { at: 500ms, pause: c1 }
expect: { woken-at-once: "<= 1" }
