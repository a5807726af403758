about: unavailable-for
duration: 3s
cluster: { protocol: raft, nodes: 3 }
clients: [{ name: ann, from: 500ms, timeout: 300ms, workload: { register: { reads: 100% } }, rate: 10/s }]
faults: [{ at: 1s, for: 1s, partition: [[n1, n2, n3], [ann]] }]
expect: { unavailable-for: "< 300ms" }
