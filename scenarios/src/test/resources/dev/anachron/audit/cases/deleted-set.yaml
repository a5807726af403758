name: deleted-set
duration: 2s
cluster: { protocol: raft, nodes: 3 }
clients: [ {name: a} ]
script:
  - { at: 500ms, client: a, insert: {s: 1} }
  - { at: 600ms, client: a, delete: s }
  - { at: 650ms, client: a, insert: {s: 2} }
  - { at: 700ms, client: a, read: s }
  - { at: 800ms, client: a, add: {k: 5} }
  - { at: 900ms, client: a, delete: k }
  - { at: 950ms, client: a, add: {k: 1} }
  - { at: 1000ms, client: a, read: k }
