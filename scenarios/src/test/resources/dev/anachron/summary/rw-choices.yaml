question: Which choices of R and W avoid stale reads?
duration: 4s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
network: { latency: 2ms }
clients:
  - { name: writer, workload: { register: { reads: 0% } }, rate: 8/s, sees: [n1] }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 25/s, sees: [n3] }
faults:
  - { at: 1s, for: 2s, delay: { by: 60ms, from: n1, to: n3 } }
base: r1w1
variants:
  r2w2: { cluster.settings.read-quorum: 2, cluster.settings.write-quorum: 2 }
  r1w3: { cluster.settings.write-quorum: 3 }
