question: Do the replicas agree again after the partition heals?
duration: 7s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 2 } }
network: { latency: 2ms }
clients:
  - { name: writer, workload: { register: { reads: 0% } }, rate: 8/s, sees: [n1], until: 2500ms }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 10/s, sees: [n3] }
faults:
  - { at: 1s, for: 2s, partition: [[n1, n2], [n3]] }
variants:
  hints: { cluster.settings.hints: true }
  anti-entropy: { cluster.settings.anti-entropy: 500ms }
