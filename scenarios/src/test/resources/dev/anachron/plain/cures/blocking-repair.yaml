duration: 5s
base: blocking
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 3, write-quorum: 1, read-repair: blocking } }
clients: [{ name: c }]
script:
  - { at: 1s, client: c, asks: n1, write: { x: 1 } }
  - { at: 3s, client: c, asks: n1, read: x }
  - { at: 4s, client: c, asks: n3, read: x, consistency: one }
faults:
  - { at: 500ms, for: 1s, crash: n3 }
expect: { stale-reads: "= 0" }
variants:
  async: { cluster.settings.read-repair: async }
