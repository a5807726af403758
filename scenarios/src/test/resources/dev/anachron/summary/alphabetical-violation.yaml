duration: 4s
cluster: { protocol: quorum, nodes: 3, settings: { order: clock }, clocks: { n1: { offset: -1s } } }
network: { latency: { uniform: 1ms..10ms } }
clients:
  - { name: c, count: 2, workload: register, rate: 20/s, routing: roaming }
faults:
  - { at: 1500ms, for: 1500ms, crash: n1 }
about: latency.write.p99
