name: gc-leader
duration: 20s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: c, count: 2, workload: register, rate: 20/s } ]
faults: [ { at: 1s, gc: { on: leader, pause: 300ms, every: 1s } } ]
about: latency.write.p99
sweep: { seeds: 1..5, vary: { faults.1.gc.pause: [20ms, 100ms, 400ms, 1s] }, also: [elections, availability] }
