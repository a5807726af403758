question: Does a reader of all replicas see every write?
duration: 2s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 3, write-quorum: 1 } }
network: { latency: { uniform: 2ms..25ms } }
clients:
  - { name: viewer, workload: { register: { reads: 100% } }, rate: 30/s }
  - { name: editor, workload: { register: { reads: 0%, values: counted } }, rate: 15/s }
