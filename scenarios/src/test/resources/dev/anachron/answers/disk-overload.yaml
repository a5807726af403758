question: Why does write latency explode at 300 requests a second?
duration: 3s
measure: { from: 500ms }
cluster: { protocol: raft, nodes: 3, disk: { write: 4ms }, settings: { election-timeout: 2s..3s } }
network: { latency: 500us }
clients:
  - { name: shop, workload: { register: { reads: 0% } }, rate: 300/s, arrivals: open, from: 500ms, retry: 2s, timeout: 2s }
faults:
  - { at: 50ms, timeout: n1 }
about: latency.write.p99
base: flush-each
variants:
  group-commit: { cluster.settings.group-commit: true }
