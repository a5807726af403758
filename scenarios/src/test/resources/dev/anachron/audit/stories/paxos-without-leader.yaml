name: paxos-without-leader
seed: 1
duration: 4s
cluster: { protocol: paxos, nodes: 5, settings: { proposers: all } }
network: { latency: { lognormal: { median: 2ms, p99: 9ms } } }
clients:
  - { name: c1, workload: register, rate: 20/s }
  - { name: c2, workload: register, rate: 20/s }
faults:
  - { at: 1s, for: 2s, partition: [[n1, n2, c1], [n3, n4, n5, c2]] }
expect: { availability: ">= 0.95" }
