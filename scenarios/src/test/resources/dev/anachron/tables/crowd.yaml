seed: 1
duration: 6s
cluster: { protocol: raft, nodes: 3, disk: { write: 5ms }, settings: { election-timeout: 600ms..1200ms } }
clients: [ { name: c, count: 100, rate: 78/min, workload: { register: { reads: 0% } } } ]
