name: ranked-before-meeting
seed: 1
duration: 4s
cluster: { protocol: gossip, nodes: 2, settings: { bugs: [wall-clock] } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: register, rate: 10/s, sees: n1 }
  - { name: c2, workload: register, rate: 10/s, sees: n2 }
nemesis: { from: 500ms, havoc: 3s, kinds: [clock], every: 300ms }
expect: { writes-follow-reads: violated }
