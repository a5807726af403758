name: gossip-clock
duration: 3s
cluster: { protocol: gossip, nodes: 3, settings: { bugs: [wall-clock] }, clocks: { n3: { offset: -700ms } } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 1000ms, client: a, write: { x: 1 } }
  - { at: 1500ms, client: b, write: { x: 2 } }
  - { at: 2500ms, client: b, read: x }
