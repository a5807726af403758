name: obey-at-once
seed: 48347
duration: 100ms
cluster:
  protocol: generals
  nodes: 4
  settings: { traitors: 1, disloyal-commander: true, bugs: [obey-at-once] }
clients:
  - { name: c3 }
script:
  - { at: 0ms, client: c3, read: x }
faults: []
expect:
  agreement: violated
