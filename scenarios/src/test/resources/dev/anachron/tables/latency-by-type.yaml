duration: 5s
cluster: { protocol: quorum, nodes: 3 }
network: { latency: 1ms, types: { Put: 100ms, PutReply: 100ms } }
clients:
  - { name: c, workload: { register: { reads: 0% } } }
base: by-type
variants:
  by-link: { network: { latency: 100ms, clients: 1ms } }
