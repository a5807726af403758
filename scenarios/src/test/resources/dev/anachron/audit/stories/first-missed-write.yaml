name: first-missed-write
seed: 711910
duration: 3000ms
cluster: {protocol: gossip, nodes: 4, settings: {bugs: [first-value-stays]}}
network: {latency: 4ms}
clients: [{name: ida, workload: {register: {reads: 0%}}, rate: 17/s, from: 570ms, sees: [n1]}, {name: ray, workload: {register: {reads: 100%}}, rate: 13/s, from: 700ms, sees: [n2]}]
expect: {staleness.max: "< 120ms"}
