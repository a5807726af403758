name: winner-that-was-read
seed: 891524
duration: 3000ms
cluster: {protocol: gossip, nodes: 3, settings: {bugs: [wall-clock]}}
network: {latency: 5ms}
clients: [{name: c, count: 3, workload: register, rate: 13/s, from: 610ms, sees: round-robin}]
faults: [{at: 1040ms, for: 710ms, clock: {on: n2, jump: 520ms}}]
expect: {read-your-writes: holds}
