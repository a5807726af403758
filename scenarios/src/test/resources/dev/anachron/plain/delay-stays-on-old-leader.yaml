question: What does slow replication cost?
duration: 10s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c, workload: register }
faults:
  - { at: 1s, delay: { by: 50ms, from: leader, to: followers } }
about: latency.write.p95
sweep: { seeds: 1..3, vary: { faults.1.delay.by: [10ms, 50ms, 100ms, 300ms, 500ms] } }
