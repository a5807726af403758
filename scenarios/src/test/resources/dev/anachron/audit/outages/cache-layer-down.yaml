name: cache-layer-down
seed: 1
duration: 4s
cluster: { protocol: cache, nodes: 3, settings: { layers: true, ttl: 300ms } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: { register: { reads: 100% } }, rate: 20/s, sees: n3 }
faults:
  - { at: 1s, for: 2s, crash: n2 }
expect: { unavailable-for: "> 1300ms" }
