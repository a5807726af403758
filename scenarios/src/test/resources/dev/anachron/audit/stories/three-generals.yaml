name: three-generals
question: Can three generals cope with one traitor?
duration: 1s
cluster:
  protocol: generals
  nodes: [caesar, anna, brutus]
  settings: { traitors: 1 }
clients: [ { name: senate } ]
script:
  - { at: 100ms, client: senate, write: { order: attack } }
network: { latency: 2ms }
