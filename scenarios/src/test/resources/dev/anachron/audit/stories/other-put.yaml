seed: 167773
duration: 4s
about: unavailable-for
cluster: {protocol: quorum, nodes: 3, settings: {}}
network: {latency: {uniform: 2ms..8ms}}
clients: [{name: c1, workload: {register: {keys: 2}}, rate: 18/s, sees: [n1]}, {name: c2, workload: {register: {keys: 2}}, rate: 18/s, sees: [n2]}, {name: c3, workload: {register: {keys: 2}}, rate: 18/s, sees: [n3]}]
nemesis: {from: 600ms, havoc: 2s, kinds: [partition, crash, pause, loss, delay, clock, power-cut], every: 300ms, lasts: 400ms..1100ms, at-once: 3, survivors: one}
