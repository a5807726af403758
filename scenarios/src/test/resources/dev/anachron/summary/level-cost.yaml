question: How much slower are QUORUM and ALL than ONE across three continents?
duration: 6s
cluster: { protocol: quorum, nodes: 3 }
network: { latency: 1ms, regions: { eu: [n1, ann], us: [n2, bob], asia: [n3] }, between: { eu-us: 40ms, eu-asia: 100ms, us-asia: 80ms } }
clients:
  - { name: ann, workload: register, rate: 4/s, consistency: one }
  - { name: bob, workload: register, rate: 4/s, consistency: one }
base: one
variants:
  quorum: { clients.ann.consistency: quorum, clients.bob.consistency: quorum }
  all: { clients.ann.consistency: all, clients.bob.consistency: all }
