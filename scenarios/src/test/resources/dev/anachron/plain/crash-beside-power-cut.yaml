duration: 3s
cluster: {protocol: raft, nodes: 3, settings: {}, disk: {sync: 10s}}
clients: [{name: c, workload: register, rate: 20/s}]
faults: [{at: 1s, for: 500ms, crash: all}]
variants: {cut: {faults: [{at: 1s, for: 500ms, power-cut: follower}]}}
