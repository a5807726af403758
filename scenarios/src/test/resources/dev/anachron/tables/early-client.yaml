duration: 3s
measure: { from: 2s }
cluster: { protocol: quorum, nodes: 3 }
clients:
  - { name: loader, workload: { register: { reads: 0% } }, rate: 20/s, until: 1s }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 20/s }
