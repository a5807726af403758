name: longest-log
duration: 2s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: semi-sync, bugs: [promote-longest-log] } }
clients:
  - { name: ann, sees: [n1], timeout: 20ms }
  - { name: bob, sees: [n2, n3] }
script:
  - { at: 110ms, client: ann, write: { y: 1 } }
  - { at: 140ms, client: ann, write: { y: 2 } }
  - { at: 170ms, client: ann, write: { y: 3 } }
  - { at: 700ms, client: bob, write: { x: 1 } }
faults:
  - { at: 100ms, for: 900ms, partition: [[n1, ann], [n2, n3, bob]] }
  - { at: 900ms, crash: n2 }
