name: counter-set-to-zero
duration: 1s
cluster: { protocol: raft, nodes: 3 }
clients: [ {name: a} ]
script:
  - { at: 500ms, client: a, add: {k: 5} }
  - { at: 600ms, client: a, write: {k: 0} }
  - { at: 700ms, client: a, read: k }
