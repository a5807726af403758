question: Do I see my own comment on a lagging replica?
duration: 3s
cluster: { protocol: primary-backup, nodes: 2, settings: { replication: async, replay-after: 500ms } }
clients: [{name: alice}]
script:
  - { at: 1s, client: alice, write: { comment: hello } }
  - { at: 1.1s, client: alice, read: comment, asks: n2 }
  - { at: 2s, client: alice, read: comment, asks: n2 }
