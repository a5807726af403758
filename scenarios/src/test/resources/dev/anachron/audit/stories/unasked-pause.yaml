seed: 8443
duration: 3s
about: latency.write.max
cluster: {protocol: quorum, nodes: 3, settings: {}}
network: {latency: {uniform: 1ms..4ms}}
clients: [{name: c, count: 2, workload: register, rate: 14/s, sees: round-robin, arrivals: open}]
nemesis: {from: 400ms, havoc: 1500ms, every: 250ms, lasts: 300ms..900ms, at-once: 3, survivors: one, kinds: [pause,delay,disk]}
