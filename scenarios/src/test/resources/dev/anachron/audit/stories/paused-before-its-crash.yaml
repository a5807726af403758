name: paused-before-its-crash
seed: 902191
duration: 3000ms
cluster: {protocol: quorum, nodes: 3, settings: {}}
network: {latency: 5ms}
clients: [{name: uma, workload: {register: {reads: 0%}}, rate: 19/s, from: 610ms}]
nemesis: {from: 860ms, havoc: 1500ms, kinds: [crash, pause], survivors: one, every: 330ms}
expect: {unavailable-for: "< 155ms"}
