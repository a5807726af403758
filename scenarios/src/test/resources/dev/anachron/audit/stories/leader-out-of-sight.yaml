name: leader-out-of-sight
seed: 711330
duration: 3000ms
cluster: {protocol: raft, nodes: 5, settings: {pre-vote: true}}
network: {latency: 4ms}
clients: [{name: c, count: 2, workload: {register: {reads: 30%}}, rate: 10/s, from: 570ms, sees: round-robin}]
faults: [{at: 980ms, for: 640ms, pause: leader}]
expect: {unavailable-for: "< 140ms"}
