name: another-timed-out
seed: 570433
duration: 3000ms
cluster: {protocol: zab, nodes: 3, settings: {}}
network: {latency: 3ms}
clients: [{name: ida, workload: {register: {reads: 0%}}, rate: 14/s, from: 610ms}]
faults: [{at: 1070ms, for: 720ms, partition: [[leader], [others]]}]
expect: {elections: "< 2"}
