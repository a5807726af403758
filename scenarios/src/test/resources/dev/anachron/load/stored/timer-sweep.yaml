name: timer
lenient: true
duration: 2s
cluster: { protocol: raft, nodes: 5 }
clients: [{ name: c, workload: register, rate: 20/s }]
faults:
  - { at: 500ms, timeout: { on: n1, timer: Election } }
  - { at: 500ms, timeout: one }
  - { at: 1s, for: 200ms, crash: one }
sweep: { seeds: 1..2, vary: { faults.3.at: [1s, 1200ms], faults.1.at: [100ms, 200ms], cluster.nodes: [5, 7] } }
