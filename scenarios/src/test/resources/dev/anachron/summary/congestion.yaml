question: How slow do Paxos writes get while the network is congested?
duration: 6s
cluster: { protocol: paxos, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: app, workload: { register: { reads: 0% } }, rate: 6/s, from: 500ms }
faults:
  - { at: 2s, for: 2s, delay: { by: 30ms } }
about: latency.write.p99
