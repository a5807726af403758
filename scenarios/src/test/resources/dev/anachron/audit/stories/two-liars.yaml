name: two-liars
seed: 2
duration: 1500ms
cluster: { protocol: pbft, nodes: 4 }
network: { latency: { lognormal: { median: 2ms, p99: 9ms } } }
clients:
  - { name: c1, workload: { register: { keys: 3 } }, rate: 15/s }
  - { name: c2, workload: { register: { keys: 3 } }, rate: 15/s }
faults:
  - { at: 1s, byzantine: { on: [n1, n4], equivocate: 50%, to: all, collude: true } }
about: agreement
