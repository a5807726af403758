name: zookeeper
duration: 3s
cluster: { system: zookeeper, nodes: 3, settings: { election-timeout: 1500ms..2s, pre-vote: true } }
clients: [{ name: c, workload: register, rate: 10/s }]
faults: [{ at: 1s, for: 1s, crash: leader }]
sweep: { seeds: 1..2, vary: { cluster.settings.election-timeout: [2s, 3s] } }
