question: Is anything lost in a partition?
duration: 3s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
network: { latency: 1ms..5ms }
clients: [{ name: a, sees: [n1], workload: cart, rate: 15/s }, { name: b, sees: [n3], workload: cart, rate: 15/s }]
faults: [{ at: 500ms, for: 1s, partition: [[n1, n2, a], [n3, b]] }]
variants:
  dotted: { cluster.settings.versions: dotted }
  maj: { cluster.settings.read-quorum: 2, cluster.settings.write-quorum: 2 }
about: returned-items
