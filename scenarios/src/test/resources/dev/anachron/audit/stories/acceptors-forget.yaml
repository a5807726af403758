name: acceptors-forget
seed: 1
duration: 4s
cluster: { protocol: paxos, nodes: 3 }
network: { latency: { lognormal: { median: 2ms, p99: 9ms } } }
clients:
  - { name: c1, workload: { register: { reads: 0% } }, rate: 20/s }
  - { name: c2, workload: register, rate: 20/s }
faults:
  - { at: 1s, for: 2s, disk: { on: all, lost: 100% } }
  - { at: 2s, for: 200ms, crash: all }
expect: { durability: holds }
