question: What does waiting for the disk cost?
duration: 4s
about: latency.write.p50
cluster: { protocol: raft, nodes: 3, disk: { write: 20ms } }
clients: [{ name: app, workload: { register: { reads: 0% } }, rate: 5/s }]
