name: short-cut
duration: 5s
cluster: { protocol: quorum, nodes: 3 }
clients: [ { name: c, workload: { register: { reads: 0% } } } ]
faults: [ { at: 2s, for: 300ms, partition: [[n1], [n2], [n3]] } ]
about: unavailable-for
sweep:
  seeds: 1..3
  vary: { faults.1.for: [20ms, 300ms, 900ms] }
