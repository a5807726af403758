name: read-scaling
duration: 2s
measure: { from: 1s }
cluster: { protocol: raft, nodes: 3, handler-time: 2ms }
network: { latency: 100us }
clients: [ { name: c, count: 6, think: 1us, workload: { register: { reads: 100% } }, consistency: eventual } ]
about: throughput
sweep:
  seeds: 1..2
  vary: { cluster.nodes: [1, 3, 5] }
