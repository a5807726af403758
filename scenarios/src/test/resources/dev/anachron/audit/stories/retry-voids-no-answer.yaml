name: retry-voids-no-answer
seed: 414742
duration: 3000ms
cluster: {protocol: primary-backup, nodes: 3, settings: {replication: sync}}
network: {latency: 4ms}
clients: [{name: uma, workload: {register: {reads: 0%}}, rate: 13/s, from: 550ms}]
faults: [{at: 1130ms, for: 660ms, crash: n2}, {at: 1340ms, for: 730ms, pause: n3}]
expect: {unavailable-for: "< 140ms"}
