name: start-counts
question: How stale are serializable reads during a rolling restart?
duration: 30s
cluster: { system: etcd, nodes: 3 }
clients:
  - { name: w, workload: { register: { reads: 0% } }, rate: 5/s }
  - { name: r, count: 3, consistency: { reads: serializable }, workload: { register: { reads: 100% } }, rate: 20/s }
faults:
  - { at: 20s, for: 1s, crash: n3 }
sweep: { seeds: 1..4 }
