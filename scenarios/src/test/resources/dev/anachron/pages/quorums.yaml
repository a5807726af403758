question: What do larger quorums cost, and what do they buy?
duration: 6s
base: r1w1
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
network: { latency: { uniform: 2ms..30ms } }
clients:
  - { name: writer, workload: { register: { keys: 1, reads: 0% } }, rate: 10/s, sees: [n1] }
  - { name: reader, workload: { register: { keys: 1, reads: 100% } }, rate: 30/s, sees: [n3] }
faults:
  - { at: 2s, for: 2s, delay: { by: 300ms, from: n1, to: n3 } }
variants:
  r2w2: { cluster.settings.read-quorum: 2, cluster.settings.write-quorum: 2 }
  r1w3: { cluster.settings.write-quorum: 3 }
