seed: 8263
duration: 1100ms
cluster: { protocol: quorum, nodes: 3 }
network: { latency: { sum: [3035us] } }
clients:
  - { name: c3, workload: { register: {  } }, rate: 10/s, sees: [n3], timeout: 908ms }
faults:
  - { at: 82ms, for: 221ms, crash: [n3] }
