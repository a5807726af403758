duration: 10s
cluster: { protocol: zab, nodes: 5, settings: { sync-limit: 200ms } }
network: { latency: 120ms, clients: 1ms }
clients:
  - { name: c, workload: register, rate: 2/s, from: 3s }
expect: { requests.answered: "= 0" }
variants:
  longer: { cluster.settings.sync-limit: 300ms, expect: { requests.answered: "> 5", elections: "= 1" } }
