name: exponential-mean
duration: 20s
cluster: { protocol: primary-backup, nodes: 1, settings: {replication: async} }
network: { latency: 1us, links: { c->n1: { exponential: { mean: 50ms, floor: 40ms } } } }
clients:
  - { name: c, workload: { register: { reads: 99% } }, rate: 150/s, arrivals: open, retry: 10s, timeout: 20s }
about: latency.read.mean
