name: zab-slow-disk
seed: 6
duration: 4s
cluster: { protocol: zab, nodes: 3 }
clients: [ { name: a, workload: register, rate: 20/s } ]
faults:
  - { at: 1s, for: 2500ms, disk: { on: all, slow: 300ms } }
expect: { unavailable-for: "< 500ms" }
