duration: 3s
cluster: {protocol: primary-backup, nodes: 3, settings: {replication: async}, disk: {sync: 5s}}
clients: [{name: c, workload: register, rate: 20/s}]
network: {latency: 70ms}
faults: [{at: 1s, for: 100ms, crash: n3},{at: 2s, for: 200ms, crash: n1}]
about: linearizable
