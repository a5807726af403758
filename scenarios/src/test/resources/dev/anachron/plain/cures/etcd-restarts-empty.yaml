name: etcd-restarts-empty
question: What does etcd answer just after a power cut?
duration: 15s
cluster: { system: etcd, nodes: 3 }
clients:
  - { name: w }
  - { name: r, consistency: { reads: serializable }, workload: { register: { reads: 100% } }, rate: 20/s }
script:
  - { at: 1s, client: w, write: { x: 1 } }
faults:
  - { at: 10s, for: 1s, crash: [n1, n2, n3] }
expect: { stale-reads: "= 0" }
