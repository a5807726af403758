name: frozen-followers
duration: 4s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: a, workload: register, rate: 20/s } ]
faults:
  - { at: 900ms, for: 2s, clock: { on: followers, frozen: true } }
  - { at: 1s, crash: leader }
expect: { unavailable-for: "< 500ms" }
