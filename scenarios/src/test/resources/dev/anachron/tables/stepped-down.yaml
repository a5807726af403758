# Right: the leader is cut off and steps down, and the others cannot elect one.
about: leader-changes
duration: 4s
cluster: { protocol: raft, nodes: 3, settings: { check-quorum: true } }
clients: [{ name: c, workload: register, rate: 10/s }]
faults: [{ at: 1s, partition: [[n1, c], [n2], [n3]] }]
