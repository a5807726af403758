question: Can two workers hold the same lock?
duration: 5s
cluster: { protocol: lock, nodes: 2, settings: { lease: 500ms, fencing: none } }
network: { latency: 2ms }
clients: [ { name: c1 }, { name: c2 } ]
script:
  - { at: 100ms, client: c1, acquire: lock }
  - { at: 200ms, client: c1, locked-write: { file: 1 } }
  - { at: 800ms, client: c2, acquire: lock }
  - { at: 900ms, client: c2, locked-write: { file: 2 } }
faults:
  - { at: 150ms, for: 1s, pause: { on: c1, within: handler } }
