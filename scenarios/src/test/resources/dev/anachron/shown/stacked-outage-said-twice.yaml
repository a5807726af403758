duration: 2s
base: equal
about: unavailable-for
measure: { from: 0s }
cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 200ms } }
network: { latency: 10ms }
clients: [{ name: ann, workload: register, rate: 20/s }]
variants: { random: { cluster.settings.election-timeout: 150ms..300ms } }
slides: [{ arrows: [election 100ms], variants: [equal, random] }]
