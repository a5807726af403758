name: raft-eventual
duration: 6s
measure: { from: 1s }
cluster: { protocol: raft, nodes: 3 }
network: { latency: 5ms }
clients: [ { name: c, count: 3, workload: register, consistency: eventual } ]
about: stale-share
sweep:
  seeds: 1..8
  vary: { cluster.nodes: [3, 5] }
