duration: 4s
measure: { from: 1s }
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1 } }
network: { latency: 2ms }
clients: [{ name: c, workload: register, rate: 20/s }]
faults: [{ at: 2s, for: 1s, partition: [[n1], [n2, n3, c]] }]
about: unavailable-for
