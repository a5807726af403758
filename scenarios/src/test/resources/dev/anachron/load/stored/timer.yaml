name: timer
lenient: true
duration: 2s
cluster: { protocol: raft, nodes: 5 }
clients: [{ name: c, workload: register, rate: 20/s }]
faults:
  - { at: 500ms, timeout: { on: n1, timer: Election } }
  - { at: 500ms, timeout: one }
  - { at: 1s, for: 200ms, crash: one }
variants:
  longer: { faults.3.for: 600ms }
  spelt: { faults.1.timeout.timer: ElectionTimeout }
  local: { cluster.settings.reads: local }
