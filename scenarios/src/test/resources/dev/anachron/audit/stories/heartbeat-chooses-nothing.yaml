seed: 344731
duration: 3000ms
cluster: {protocol: paxos, nodes: 3, settings: {}}
network: {latency: 5ms}
clients: [{name: uma, workload: {register: {reads: 0%}}, rate: 15/s, from: 550ms}]
faults: [{at: 1040ms, for: 740ms, partition: [[leader], [others]]}, {at: 1210ms, for: 780ms, delay: {by: 90ms}}]
expect: {unavailable-for: "< 140ms"}
