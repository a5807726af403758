name: standby-down
question: Does PostgreSQL survive the loss of its standby?
duration: 50s
cluster: { system: postgresql, nodes: 2 }
clients:
  - { name: app, workload: register, rate: 10/s }
faults: [ { at: 20s, for: 20s, crash: n2 } ]
