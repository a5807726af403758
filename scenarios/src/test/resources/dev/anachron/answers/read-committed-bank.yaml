name: read-committed-bank
question: Can money vanish at read committed?
duration: 1s
cluster: { protocol: transactions, nodes: 1, settings: { isolation: read-committed, initially: 100 } }
clients: [ { name: t, count: 1, workload: bank, rate: 80/s }, { name: u, workload: bank, rate: 80/s } ]
