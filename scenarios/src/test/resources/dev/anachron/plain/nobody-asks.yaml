name: nobody-asks
duration: 10s
question: Can a read be stale with R = W = 1 during a partition?
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
clients: [ { name: c, count: 2, workload: register, rate: 10/s } ]
faults: [ { at: 2s, for: 5s, partition: [[n3], [n1, n2]] } ]
about: stale-share
