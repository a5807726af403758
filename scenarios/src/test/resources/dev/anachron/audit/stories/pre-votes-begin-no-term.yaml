seed: 89279
duration: 3500ms
cluster: {protocol: raft, nodes: 5, settings: {pre-vote: true}}
network: {latency: 4ms}
clients: [{name: ida, workload: {register: {reads: 0%}}, rate: 12/s, from: 600ms}]
faults: [{at: 1120ms, for: 850ms, crash: n2}, {at: 1350ms, for: 780ms, partition: [[leader], [others]]}, {at: 1580ms, for: 710ms, pause: n4}]
expect: {unavailable-for: "< 180ms"}
