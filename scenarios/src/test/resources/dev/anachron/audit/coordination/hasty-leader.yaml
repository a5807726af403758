name: hasty-leader
duration: 2s
cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 500ms, bugs: [new-leader-ends-sessions] } }
clients:
  - { name: c1, workload: election, think: 200ms }
  - { name: c2, workload: election, think: 250ms }
faults:
  - { at: 500ms, crash: leader }
expect: { session-lifetime: holds }
