duration: 4s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c, workload: register, rate: 20/s }
faults:
  - { at: 1s, for: 1s, crash: leader }
expect: { leader-changes: "= 1", elections: "= 2" }
