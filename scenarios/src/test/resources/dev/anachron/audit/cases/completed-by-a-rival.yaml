name: completed-by-a-rival
duration: 2500ms
cluster: { protocol: quorum, nodes: 6 }
network: { latency: { uniform: 9ms..18ms } }
clients:
  - { name: c2, consistency: { writes: serial }, sees: [n2] }
  - { name: c3, consistency: { writes: serial } }
script:
  - { at: 1729ms, client: c2, write: { v: 900001 } }
  - { at: 1747ms, client: c3, write: { v: 900002 } }
