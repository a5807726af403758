name: paused-choice
seed: 543454
duration: 10100ms
cluster:
  protocol: zab
  nodes: 3
  settings: { bugs: [first-node-leads] }
clients:
  - { name: c3, workload: { counter: { reads: 20% } } }
faults:
  - { at: 100ms, pause: n1 }
expect:
  unavailable-for: "> 3s"
