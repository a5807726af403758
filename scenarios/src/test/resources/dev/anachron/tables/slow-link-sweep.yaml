duration: 6s
about: unavailable-for
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, election-timeout: 5s..6s, preferred-starts: true } }
clients: [{ name: c, workload: register, rate: 10/s, timeout: 5s }]
faults: [{ at: 1s, for: 4s, delay: { by: 200ms, from: n1, to: [n2,n3] } }]
sweep: { seeds: 1..2, vary: { faults.1.delay.by: [50ms, 200ms, 400ms] } }
