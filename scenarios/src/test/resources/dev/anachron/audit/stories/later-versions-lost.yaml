name: later-versions-lost
seed: 718953
duration: 3000ms
cluster: {protocol: gossip, nodes: 3, settings: {}}
network: {latency: 4ms}
clients: [{name: ida, workload: {register: {reads: 0%}}, rate: 17/s, from: 570ms}, {name: ray, workload: {register: {reads: 100%}}, rate: 13/s, from: 700ms, sees: [n2]}]
faults: [{at: 980ms, for: 640ms, crash: n3}, {at: 1170ms, for: 710ms, partition: [[n2], [others]]}]
expect: {staleness.max: "< 120ms"}
