question: Which side of a partition stays available with majority quorums?
duration: 6s
cluster: { protocol: quorum, nodes: 5 }
network: { latency: 2ms }
clients:
  - { name: east, workload: register, rate: 15/s, sees: [n1, n2, n3] }
  - { name: west, workload: register, rate: 15/s, sees: [n4, n5] }
faults:
  - { at: 1500ms, for: 2500ms, partition: [[n1, n2, n3, east], [n4, n5, west]] }
