question: Why does Raft stop when no message is lost?
duration: 6s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: ann, workload: { register: { reads: 0% } }, rate: 20/s, from: 500ms }
faults:
  - { at: 1s, for: 3s, delay: { by: 300ms, from: all, to: all } }
about: unavailable-for
