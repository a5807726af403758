# With R + W <= N, reads are fast and may be old, but replicas agree in the end. ("Consistency Models, session 5")
duration: 7s
cluster: { protocol: quorum, nodes: 3 }
network: { latency: 1ms, regions: { us: [n1, n2, alice], eu: [n3, bob] }, between: { us-eu: 40ms } }
clients:
  - { name: alice, workload: { register: { reads: 0% } }, consistency: { reads: one, writes: two }, think: 100ms }
  - { name: bob, workload: { register: { reads: 100% } }, consistency: one, rate: 50/s }
final-reads: { heal: 4s, wait: 2s }
measure: { until: 4s }
expect: { stale-share: "35% +- 35%", staleness.max: "<= 41ms", latency.read.p95: "< 5ms", convergence: holds }
