question: Does a frozen replica hold up the bookings?
duration: 12s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 2, write-quorum: 2 } }
network: { latency: { uniform: 1ms..5ms } }
clients:
  - { name: desk, workload: { register: { reads: 0% } }, rate: 80/s, sees: [n1] }
faults:
  - { at: 5s, for: 400ms, pause: n2 }
about: latency.write.p99
