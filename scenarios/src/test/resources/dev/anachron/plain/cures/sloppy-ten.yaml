name: sloppy-ten
question: Does a sloppy quorum keep both halves writable?
duration: 12s
cluster: { protocol: quorum, nodes: 10, settings: { replicas: 3, sloppy: true, hints: true } }
clients:
  - { name: a, sees: n1, workload: { register: { keys: 50 } }, rate: 20/s, arrivals: open }
  - { name: b, sees: n6, workload: { register: { keys: 50 } }, rate: 20/s, arrivals: open }
faults:
  - { at: 2s, for: 8s, partition: [[n1, n2, n3, n4, n5, a], [n6, n7, n8, n9, n10, b]] }
expect: { availability: "= 1" }
variants:
  strict: { cluster.settings.sloppy: false, expect: { availability: "< 0.8" } }
