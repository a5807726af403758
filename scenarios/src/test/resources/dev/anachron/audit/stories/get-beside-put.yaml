seed: 909776
duration: 4s
about: lost-writes
cluster: {protocol: quorum, nodes: 3, settings: {read-quorum: 1, write-quorum: 1}}
network: {latency: {uniform: 2ms..8ms}}
clients: [{name: c1, workload: counter, rate: 18/s, sees: [n1]}, {name: c2, workload: counter, rate: 18/s, sees: [n2]}, {name: c3, workload: counter, rate: 18/s, sees: [n3]}]
faults: [{at: 903ms, for: 1038ms, partition: [[n1], [others]]}, {at: 1368ms, for: 868ms, crash: n1}, {at: 1397ms, for: 1042ms, disk: {on: n2, stall: true}}]
final-reads: {heal: 3s, wait: 700ms}
