# Right: read-only for 8 s stays, although a third of the reads wait, too.
duration: 30s
cluster: { system: cassandra, nodes: 3 }
clients:
  - { name: journal, workload: { register: { reads: 90% } }, rate: 50/s, arrivals: open, consistency: { reads: ONE, writes: ALL }, timeout: 12s, retry: 12s }
faults:
  - { at: 10s, for: 8s, pause: n2 }
