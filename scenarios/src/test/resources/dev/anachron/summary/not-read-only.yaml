question: Does Cassandra keep working when the link between two data centres fails?
duration: 12s
cluster: { system: cassandra, nodes: 6 }
network: { latency: 1ms, regions: { eu: [n1, n2, n3, paris], us: [n4, n5, n6, boston] }, between: { eu-us: 40ms } }
clients:
  - { name: paris, workload: register, rate: 10/s, consistency: LOCAL_QUORUM }
  - { name: boston, workload: register, rate: 10/s, consistency: LOCAL_QUORUM }
faults:
  - { at: 3s, for: 5s, partition: [["region:eu"], ["region:us"]] }
variants:
  quorum: { clients.paris.consistency: QUORUM, clients.boston.consistency: QUORUM }
