name: sweep-window
duration: 10s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: c, count: 2, workload: register, rate: 10/s } ]
about: availability
sweep: { seeds: 1..3, vary: { cluster.settings.election-timeout: [1s..2s, 6s..7s, 8s..9s] } }
