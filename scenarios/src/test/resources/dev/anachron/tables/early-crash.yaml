# Right: a warning that the crash came before measuring began. With measuring from 0 s: 62.3 % and 11.3 s.
duration: 30s
cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 5s..10s } }
clients: [{ name: c, workload: register, rate: 10/s }]
faults: [{ at: 2s, for: 8s, crash: majority }]
