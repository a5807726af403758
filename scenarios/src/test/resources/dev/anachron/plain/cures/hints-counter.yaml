question: Do hints bring a restarted replica up to date?
duration: 20s
base: no-hints
cluster: { protocol: quorum, nodes: 3 }
network: { latency: 60ms, clients: 1ms }
clients:
  - { name: w, sees: n1, workload: { counter: { reads: 0% } }, until: 4s }
  - { name: r, sees: n3, workload: { counter: { reads: 100% } }, consistency: one, rate: 10/s, from: 8s }
faults:
  - { at: 1s, for: 4s, crash: n3 }
expect: { stale-reads: "> 0" }
variants:
  hints: { cluster.settings.hints: true, expect: { stale-reads: "= 0" } }
  hints-nearer: { cluster.settings.hints: true, network.latency: 40ms, expect: { stale-reads: "= 0" } }
