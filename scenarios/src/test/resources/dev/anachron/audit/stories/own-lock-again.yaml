seed: 134764
duration: 3200ms
cluster: {protocol: lock, nodes: 2, settings: {fencing: none, lease: 200ms}}
network: {latency: 3ms}
clients: [{name: c, count: 2, workload: {lock: {work: 150ms, check: false}}, rate: 12/s, from: 550ms}]
nemesis: {from: 750ms, havoc: 1500ms, kinds: [delay, pause, clock], survivors: one, every: 260ms}
expect: {mutual-exclusion: holds}
