name: loss-systems
duration: 24s
measure: { from: 4s }
cluster: { system: etcd, nodes: 3 }
network: { latency: 1ms, loss: 1% }
clients: [ { name: c, workload: register } ]
about: availability
sweep:
  seeds: 1..3
  vary: { cluster.system: [etcd, cassandra, dynamodb] }
  also: [ok-fraction]
