question: Does an isolated leader serve old prices?
duration: 4s
cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
network: { latency: 3ms }
clients:
  - { name: till, workload: { register: { reads: 100% } }, rate: 30/s }
  - { name: office, workload: { register: { reads: 0% } }, rate: 10/s }
faults:
  - { at: 1s, for: 1500ms, partition: [[leader, till], [others, office]] }
