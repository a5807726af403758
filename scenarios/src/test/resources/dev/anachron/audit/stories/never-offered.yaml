seed: 8408
duration: 3s
about: lost-additions
cluster: {protocol: multi-primary, nodes: 3, settings: {}}
network: {latency: {uniform: 1ms..4ms}}
clients: [{name: c, count: 2, workload: counter, rate: 14/s, sees: round-robin}]
final-reads: {heal: 2s, wait: 700ms}
faults:
 - {at: 500ms, for: 700ms, partition: [[n1],[others]]}
 - {at: 400ms, for: 1000ms, clock: {on: n2, jump: -400ms}}
