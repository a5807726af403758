name: fast-leader-clock
duration: 1500ms
cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 500ms } }
clients:
  - { name: c1, workload: election, think: 200ms }
  - { name: c2, workload: election, think: 250ms }
faults:
  - { at: 500ms, clock: { on: leader, drift: 90% } }
  - { at: 600ms, for: 300ms, pause: c1 }
expect: { session-lifetime: holds }
