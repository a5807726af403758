duration: 40s
cluster: { system: mongodb, nodes: 5 }
clients:
  - { name: w, workload: { register: { reads: 0% } }, rate: 5/s, consistency: { writes: "w:1" } }
faults:
  - { at: 3s, for: 20s, partition: [[n1, n2, w], [others]] }
expect: { lost-writes: "> 0" }
variants:
  majority: { clients.w.consistency.writes: "w:majority", expect: { lost-writes: "= 0" } }
