name: sloppy-cart
question: Can a customer always add to the cart, as in Dynamo?
duration: 12s
cluster: { protocol: quorum, nodes: 5, settings: { replicas: 3, sloppy: true, hints: true, versions: dotted } }
clients:
  - { name: a, sees: n1, workload: { cart: { until: 10s } }, rate: 5/s }
  - { name: b, sees: n3, workload: { cart: { until: 10s } }, rate: 5/s }
faults:
  - { at: 2s, for: 6s, partition: [[n1, n2, a], [n3, n4, n5, b]] }
expect: { availability: "= 1" }
variants:
  strict: { cluster.settings.sloppy: false, expect: { availability: "< 0.8" } }
  register: { clients.a.workload: register, clients.b.workload: register }
