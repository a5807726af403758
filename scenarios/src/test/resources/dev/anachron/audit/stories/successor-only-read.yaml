seed: 8433
duration: 3s
about: lost-updates
cluster: {protocol: lock, nodes: [lock, storage], settings: {lease: 200ms, fencing: none}}
network: {latency: {uniform: 1ms..4ms}}
clients: [{name: c, count: 2, workload: {lock: {work: 60ms, send: 30ms, check: false}}, rate: 14/s}]
nemesis: {from: 400ms, havoc: 1500ms, every: 250ms, lasts: 300ms..900ms, at-once: 3, survivors: one, kinds: [pause,delay,clock]}
