question: What throughput do we get?
about: throughput
duration: 4s
cluster: { protocol: quorum, nodes: 3, clocks: { n1: { offset: 500ms } } }
clients: [{ name: a, workload: register, sees: n1, rate: 5/s }, { name: b, workload: register, sees: n2, rate: 20/s }]
