name: replayed-request
seed: 4
duration: 100ms
cluster:
  protocol: transactions
  nodes: 2
  settings: { bugs: [forget-decision] }
clients:
  - { name: c3 }
script:
  - { at: 0ms, client: c3, transaction: ["append z=702", "append x=802"] }
  - { at: 20ms, client: c3, transaction: [read z] }
faults:
  - { when: { sent: Committed }, restart: [it, n2], at: 1ms }
  - { at: 0ms, for: 10ms, replay: { to: n2, share: 100% } }
expect:
  read-uncommitted: violated
