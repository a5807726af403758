name: crash-after-slow-start
duration: 4s
cluster: {protocol: raft, nodes: 3, settings: {election-timeout: 600ms..900ms}}
clients: [{name: c1, workload: register, rate: 30/s}, {name: c2, workload: register, rate: 30/s}]
faults: [{at: 1s, crash: leader}]
measure: {from: 0s, until: 1s}
expect: {unavailable-for: "< 100ms"}
