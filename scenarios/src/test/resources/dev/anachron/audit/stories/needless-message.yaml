seed: 52036
duration: 3500ms
network: {latency: {uniform: 2ms..7ms}}
cluster: {protocol: multi-primary, nodes: 3, settings: {}}
clients: [{name: c1, workload: {register: {keys: 2, reads: 50%, values: counted}}, rate: 15/s, sees: [n1]}, {name: c2, workload: {register: {keys: 2, reads: 50%, values: counted}}, rate: 15/s, sees: [n2]}]
about: lost-writes
faults: [{at: 1s, for: 1200ms, clock: {on: n1, jump: 700ms}}]
