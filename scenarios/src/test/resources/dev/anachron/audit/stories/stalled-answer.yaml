seed: 911644
duration: 4s
about: lost-writes
cluster: {protocol: primary-backup, nodes: 3}
network: {latency: {uniform: 2ms..8ms}}
clients: [{name: c1, workload: {register: {keys: 2}}, rate: 18/s}, {name: c2, workload: {register: {keys: 2}}, rate: 18/s}, {name: c3, workload: {register: {keys: 2}}, rate: 18/s}]
faults: [{at: 1425ms, for: 818ms, partition: [[leader, c1], [others, c2, c3]]}, {at: 926ms, for: 884ms, disk: {on: n1, stall: true}}, {at: 1166ms, for: 969ms, delay: {by: 170ms, from: n3}}]
final-reads: {heal: 3s, wait: 700ms}
