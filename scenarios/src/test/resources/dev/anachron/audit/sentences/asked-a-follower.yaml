duration: 2s
cluster: { protocol: raft, nodes: 3, settings: { preferred-starts: true } }
clients: [{ name: ann }]
script:
  - { at: 500ms, client: ann, write: { x: 1 } }
  - { at: 1s, client: ann, asks: n2, read: x }
