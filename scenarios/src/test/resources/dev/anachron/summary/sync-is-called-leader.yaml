question: Does a new session at a slow ZooKeeper server see old data, and does sync help?
duration: 10s
cluster: { system: zookeeper, nodes: 3 }
clients:
  - { name: old }
  - { name: new, sees: [n1] }
faults:
  - { at: 2s, for: 5s, delay: { by: 500ms, from: leader, to: n1 } }
script:
  - { at: 1s, client: old, write: { master: 1 }, asks: n2 }
  - { at: 3s, client: old, write: { master: 2 }, asks: n2 }
  - { at: 3100ms, client: new, read: master }
  - { at: 3200ms, client: old, read: master, asks: n1 }
variants:
  sync: { clients.new.consistency: sync-read }
