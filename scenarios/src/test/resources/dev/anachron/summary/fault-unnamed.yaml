question: Does hinted handoff help a replica catch up after a partition?
duration: 10s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 2, hints: false } }
network: { latency: 2ms }
clients:
  - { name: writer, workload: { register: { keys: 1, reads: 0% } }, rate: 10/s, sees: [n1], until: 3s }
  - { name: reader, workload: { register: { keys: 1, reads: 100% } }, rate: 20/s, sees: [n3] }
faults:
  - { at: 2s, for: 2s, partition: [[n3], [n1, n2]] }
variants:
  hints: { cluster.settings.hints: true }
