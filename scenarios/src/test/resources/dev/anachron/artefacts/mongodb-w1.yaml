name: mongodb-w1
question: How many w:1 writes does a cut-off primary lose?
about: lost-writes
duration: 60s
cluster: { system: mongodb, nodes: 3 }
clients:
  - { name: app, workload: { register: { reads: 0% } }, rate: 10/s, consistency: { writes: "w:1" } }
faults: [ { at: 22s, for: 30s, partition: [[leader], [followers]] } ]
variants:
  counter: { clients.app.workload: { counter: { reads: 0% } } }
  steps-down: { cluster.settings.step-down-after: 10s }
