name: cap
duration: 22s
measure: { from: 2s }
cluster: { protocol: raft, nodes: 3, settings: { preferred: 3 } }
clients: [ { name: c, workload: register, consistency: strong } ]
faults: [ { at: 2s, partition: [[n1, c], [n2, n3]] } ]
about: availability
sweep:
  seeds: 1..3
  vary: { clients.c.consistency: [strong, eventual] }
  also: [ok-fraction, ok-fraction.min, unavailable-for]
