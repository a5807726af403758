duration: 4s
seed: 102
cluster: { protocol: quorum, nodes: 3, handler-time: 4ms }
clients: [{ name: r, workload: { register: { reads: 100% } }, rate: 300/s, arrivals: open }]
faults: []
about: latency.read.p50
