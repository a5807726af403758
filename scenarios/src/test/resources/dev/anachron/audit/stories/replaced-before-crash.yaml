seed: 8416
duration: 3500ms
cluster: {protocol: multi-primary, nodes: 3, settings: {}}
network: {latency: {uniform: 1ms..5ms}}
clients: [{name: c, count: 3, workload: {counter: {reads: 30%}}, rate: 12/s, sees: round-robin}]
about: lost-additions
faults: [{at: 900ms, for: 800ms, partition: [[n1], [others]]}, {at: 700ms, for: 900ms, delay: {by: 40ms, from: n2}}, {at: 850ms, for: 500ms, crash: n2}]
final-reads: {heal: 2500ms, wait: 700ms}
