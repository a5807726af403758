name: greatest-sum
duration: 3s
cluster: { protocol: gossip, nodes: 3, settings: { bugs: [greatest-sum] } }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 500ms, client: a, add: { n: 5 } }
  - { at: 500ms, client: b, add: { n: 3 } }
  - { at: 2500ms, client: b, read: n }
