question: What does a lossy network do to the median?
duration: 30s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 1ms }
clients: [ { name: c, workload: { register: { reads: 0% } }, rate: 50/s } ]
faults: [ { at: 1s, loss: { share: 15% } } ]
about: latency.write.offered.p50
