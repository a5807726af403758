name: consul-stale
question: How old are stale reads in a healthy Consul?
duration: 30s
cluster: { system: consul, nodes: 3 }
clients:
  - { name: w, workload: { register: { reads: 0% } }, rate: 1/s }
  - { name: r, sees: n3, consistency: { reads: stale }, workload: { register: { reads: 100% } }, rate: 50/s }
expect: { staleness.max: "< 100ms" }
