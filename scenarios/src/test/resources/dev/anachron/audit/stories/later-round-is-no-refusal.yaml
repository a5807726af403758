name: later-round-is-no-refusal
seed: 641182
duration: 3000ms
cluster: {protocol: zab, nodes: 3, settings: {}}
network: {latency: 6ms}
clients: [{name: uma, workload: {register: {reads: 0%}}, rate: 22/s, from: 570ms}]
nemesis: {from: 930ms, havoc: 1500ms, kinds: [pause, crash], survivors: one, every: 360ms}
expect: {latency.write.max: "< 60ms"}
