name: counter-that-was-written
duration: 1s
cluster: { protocol: raft, nodes: 3 }
clients: [ {name: a} ]
script:
  - { at: 500ms, client: a, write: {k: 10} }
  - { at: 600ms, client: a, add: {k: 1} }
  - { at: 700ms, client: a, read: k }
