name: hazelcast-transfer-to-removed
question: Does a leader accept writes again after the target of a leadership transfer was removed?
duration: 150s
cluster: { protocol: hazelcast, nodes: 5 }
network: { latency: 2ms, fifo: true }
clients:
  - { name: c1, workload: { register: { keys: 1, reads: 0% } }, rate: 1/s, retry: 1s, timeout: 3s }
faults:
  - { at: 4s, transfer: n1 }
  - { at: 5s, crash: n5 }
  - { at: 6s, transfer: n5 }
  - { at: 7s, membership: { remove: n5 } }
expect: { converged-after: "> 120s" }
variants:
  later-removal: { faults.4.at: 15s, expect.converged-after: "<= 10s" }
