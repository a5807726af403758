name: election-cut
question: Can two clients both think that they are the leader?
duration: 6s
cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 1s } }
network: { latency: 3ms }
clients: [ { name: c1, workload: election, think: 500ms }, { name: c2, workload: election, think: 700ms } ]
faults: [ { at: 2s, for: 3s, partition: [[c1], [n1, n2, n3]] } ]
