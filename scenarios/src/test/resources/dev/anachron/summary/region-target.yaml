question: What happens when the EU region is lost?
duration: 8s
cluster: { protocol: raft, nodes: 5 }
network: { latency: 1ms, regions: { us: [n1, n2, n3, ann], eu: [n4, n5, bea] }, between: { us-eu: 40ms } }
clients:
  - { name: ann, workload: register, rate: 10/s }
  - { name: bea, workload: register, rate: 10/s }
faults:
  - { at: 2s, for: 3s, partition: [[us], [eu]] }
