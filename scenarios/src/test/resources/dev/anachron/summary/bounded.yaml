question: Does bounded staleness keep reads younger than 300 ms?
duration: 6s
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, pre-vote: true, max-staleness: 300ms } }
network: { latency: 2ms }
clients:
  - { name: writer, workload: { register: { reads: 0% } }, rate: 10/s }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 20/s, sees: [n3, n1], consistency: bounded }
faults:
  - { at: 2s, for: 2s, partition: [[n1, n2], [n3]] }
base: bounded
variants:
  eventual: { clients.reader.consistency: eventual }
