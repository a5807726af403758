name: answer-that-was-taken
seed: 768971
duration: 3000ms
cluster: {protocol: primary-backup, nodes: 3, settings: {}}
network: {latency: 7ms}
clients: [{name: uma, workload: {register: {reads: 0%}}, rate: 19/s, from: 620ms}, {name: vic, workload: {register: {reads: 100%}}, rate: 17/s, from: 740ms, consistency: eventual, sees: [n2]}]
nemesis: {from: 980ms, havoc: 1500ms, kinds: [crash, delay], survivors: one, every: 330ms}
expect: {staleness.max: "< 120ms"}
