question: Does the store stay available?
about: availability
duration: 6s
cluster: { protocol: gossip, nodes: 3 }
clients: [{ name: a, workload: register, sees: n1, rate: 10/s }, { name: b, workload: register, sees: n3, rate: 10/s }]
faults: [{ at: 2s, for: 3s, partition: [[n3, b], [others, a]] }]
