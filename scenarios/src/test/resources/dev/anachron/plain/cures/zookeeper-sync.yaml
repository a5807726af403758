duration: 6s
cluster: { system: zookeeper, nodes: 5 }
clients:
  - { name: w, workload: { register: { reads: 0% } }, rate: 10/s }
  - { name: r, sees: n2, workload: { register: { reads: 100% } }, rate: 20/s }
faults:
  - { at: 2s, delay: { to: n2, from: leader, by: 80ms } }
expect: { stale-reads: "> 0" }
variants:
  sync: { clients.r.consistency: sync-read, expect: { stale-reads: "= 0" } }
