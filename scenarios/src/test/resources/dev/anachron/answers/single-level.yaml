duration: 4s
seed: 112
cluster: { protocol: quorum, nodes: 3 }
clients: [{ name: w, workload: { register: { reads: 0% } }, rate: 20/s, consistency: all, sees: n1 }]
faults: [{ at: 1s, for: 2s, crash: n2 }]
about: availability
