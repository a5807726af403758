question: Can the score go backwards for a fan who keeps refreshing?
duration: 5s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 2 } }
network: { latency: { uniform: 1ms..4ms } }
clients:
  - { name: reporter, workload: { register: { reads: 0%, values: counted } }, rate: 4/s, sees: [n1] }
  - { name: fan, workload: { register: { reads: 100% } }, rate: 15/s, routing: roaming }
faults:
  - { at: 2s, for: 2s, partition: [[n1, n2], [n3]] }
