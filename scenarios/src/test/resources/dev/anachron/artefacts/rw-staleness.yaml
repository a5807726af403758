name: rw-staleness
duration: 10s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
network: { latency: { exponential: { mean: 10ms } } }
clients: [ { name: c, count: 3, workload: register } ]
about: stale-share
sweep:
  seeds: 1..3
  vary: { cluster.settings.read-quorum: [1, 2, 3] }
  also: [latency.read.mean]
