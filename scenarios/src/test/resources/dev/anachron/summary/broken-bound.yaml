question: Are bounded reads at most 1 s old?
duration: 8s
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, pre-vote: true, max-staleness: 1s } }
clients:
  - { name: writer, workload: { register: { reads: 0% } }, rate: 10/s }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 50/s, consistency: bounded, sees: [n3, n1] }
faults:
  - { at: 2s, for: 4s, partition: [[n3], [others]] }
variants:
  estimate: { cluster.settings.bugs: [lag-estimate] }
