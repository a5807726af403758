name: no-fault
duration: 10s
cluster: { system: etcd, nodes: 3 }
clients: [ { name: c, workload: register, rate: 20/s } ]
about: availability
sweep:
  seeds: 1..3
  vary: { cluster.system: [etcd, consul, cockroachdb, mongodb, zookeeper, cassandra] }
  also: [unavailable-for, latency.write.p99]
