question: How much clock skew does last-write-wins tolerate?
duration: 5s
cluster: { protocol: quorum, nodes: 3, settings: { read-repair: blocking } }
network: { latency: { uniform: 1ms..4ms } }
clients:
  - { name: c, count: 3, sees: round-robin, workload: register, rate: 20/s }
faults: [{ at: 1s, clock: { on: n1, jump: 1ms } }]
sweep:
  seeds: 1..4
  vary: { faults.1.clock.jump: [1ms, 10ms, 100ms, 1s], cluster.settings.order: [clock, read-first] }
