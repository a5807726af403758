question: Does one paused replica stop all writes?
duration: 5s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 3 } }
network: { latency: 2ms }
clients:
  - { name: writer, workload: { register: { reads: 0% } }, rate: 15/s }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 15/s }
faults:
  - { at: 2s, for: 1500ms, pause: n2 }
base: write-all
variants:
  majority: { cluster.settings.read-quorum: 2, cluster.settings.write-quorum: 2 }
