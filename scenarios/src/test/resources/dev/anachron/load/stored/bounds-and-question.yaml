name: bounds
lenient: true
questions:
  - { at: 500ms, ask: Is it up?, answer: Yes, reason: It is. }
  - { at: 9s, ask: Is it still up?, answer: Yes, reason: It is. }
duration: 1s
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: c, workload: register, rate: 20/s }]
expect: { availability: "< 99", latency.read.p50: "< 50ms" }
variants:
  near: { expect.availability: "sometimes <= 99.5" }
