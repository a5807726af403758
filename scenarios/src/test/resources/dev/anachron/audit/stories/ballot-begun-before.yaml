seed: 133265
duration: 3200ms
cluster: {protocol: paxos, nodes: 3, settings: {proposers: all}}
network: {latency: 3ms}
clients: [{name: c, count: 2, workload: register, rate: 12/s, from: 550ms, sees: round-robin}]

expect: {latency.write.max: "< 20ms"}
