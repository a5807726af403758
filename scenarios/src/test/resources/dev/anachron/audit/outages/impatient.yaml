name: impatient
duration: 4s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: a, workload: register, rate: 20/s, timeout: 200ms } ]
faults:
  - { at: 1s, for: 2s, delay: { to: a, by: 300ms } }
expect: { unavailable-for: "< 500ms" }
