name: ring-of-seven
duration: 8s
base: seven
cluster: { protocol: quorum, nodes: 7, settings: { read-quorum: 4, write-quorum: 4 } }
clients: [{ name: c, workload: register, rate: 20/s }]
faults: [{ at: 2s, for: 5s, partition: majorities-ring }]
variants:
  five: { cluster: { protocol: quorum, nodes: 5, settings: { read-quorum: 3, write-quorum: 3 } } }
  nine: { cluster: { protocol: quorum, nodes: 9, settings: { read-quorum: 5, write-quorum: 5 } } }
