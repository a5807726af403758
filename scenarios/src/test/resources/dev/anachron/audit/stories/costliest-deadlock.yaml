name: costliest-deadlock
seed: 895693
duration: 3000ms
cluster: {protocol: transactions, nodes: 2, settings: {initially: 90}}
network: {latency: 3ms}
clients: [{name: c, count: 2, workload: bank, rate: 12/s, from: 620ms}]
nemesis: {from: 830ms, havoc: 1500ms, kinds: [partition, delay], survivors: one, every: 330ms}
expect: {unavailable-for: "< 140ms"}
