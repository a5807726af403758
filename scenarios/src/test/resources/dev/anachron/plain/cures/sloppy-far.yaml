name: sloppy-far
duration: 20s
cluster: { system: riak, nodes: 6, settings: { sloppy: true } }
network:
  regions: { eu: [n1, n2, n3, a], asia: [n4, n5, n6, b] }
  between: { eu-asia: 80ms }
clients:
  - { name: a, workload: { register: { keys: 20 } }, rate: 5/s }
  - { name: b, workload: { register: { keys: 20 } }, rate: 5/s }
expect: { stale-reads: "= 0" }
