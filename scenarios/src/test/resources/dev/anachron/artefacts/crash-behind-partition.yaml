duration: 5s
cluster: { protocol: quorum, nodes: 3 }
clients:
  - { name: c1, workload: { register: { reads: 0% } }, rate: 20/s }
faults:
  - { at: 1s, partition: [[n1], [n2, n3, c1]] }
about: unavailable-for
variants:
  and-crash: { faults: [ { at: 1s, partition: [[n1], [n2, n3, c1]] }, { at: 1001ms, crash: n1 } ] }
