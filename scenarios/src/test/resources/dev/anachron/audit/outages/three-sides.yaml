name: three-sides
seed: 2
duration: 4s
cluster: {protocol: raft, nodes: 5}
network: {latency: 2ms}
clients: [{name: c1, workload: register, rate: 20/s}]
faults: [{at: 1s, for: 2s, partition: [[n1,n2],[n3,n4],[n5]]}]
expect: {unavailable-for: '< 200ms'}
