name: rotten-disks
seed: 1
duration: 4s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 15/s, count: 2 }
faults:
  - { at: 800ms, disk: { on: [n1, n2], rot: 100% } }
  - { at: 1500ms, for: 1s, duplicate: { share: 30% } }
  - { at: 1800ms, restart: [n1, n2] }
expect: { unavailable-for: "> 1500ms" }
