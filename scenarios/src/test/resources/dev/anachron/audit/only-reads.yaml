name: only-reads
duration: 10s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: app, workload: register, rate: 20/s, sees: n1, timeout: 100ms, consistency: { reads: eventual } } ]
faults:
  - { at: 10ms, timeout: n1 }
  - { at: 2s, crash: [n2, n3] }
expect: { availability: "< 100%" }
