seed: 143609
duration: 4s
about: unavailable-for
cluster: {protocol: zab, nodes: 5, settings: {}}
network: {latency: {uniform: 2ms..8ms}}
clients: [{name: c1, workload: {register: {keys: 2}}, rate: 12/s}, {name: c2, workload: {register: {keys: 2}}, rate: 12/s}, {name: c3, workload: {register: {keys: 2}}, rate: 12/s}]
faults: [{at: 1249ms, for: 1105ms, pause: leader}, {at: 965ms, for: 727ms, pause: c1}, {at: 1259ms, for: 732ms, crash: n3}]
