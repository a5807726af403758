name: lost-like
duration: 3s
cluster: { protocol: quorum, nodes: 3 }
network: { latency: 20ms }
clients: [ { name: a, sees: [n1] }, { name: b, sees: [n3] } ]
script:
  - { at: 500ms, client: a, add: { n: 1 } }
  - { at: 505ms, client: b, add: { n: 2 } }
  - { at: 1500ms, client: a, read: n }
