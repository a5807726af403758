name: endless-stall
duration: 4s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: a, workload: register, rate: 20/s } ]
faults:
  - { at: 1s, disk: { on: followers, stall: true } }
expect: { unavailable-for: "< 500ms" }
