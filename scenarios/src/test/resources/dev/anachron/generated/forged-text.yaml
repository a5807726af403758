duration: 1500ms
cluster: { system: lab-store, nodes: 3 }
clients:
  - { name: c3, workload: text, rate: 9/s }
faults:
  - { at: 86ms, byzantine: { on: n1, forge: 80% } }
