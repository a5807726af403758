name: cut-link
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: semi-sync, failover: none } }
clients: [ { name: ann } ]
script:
  - { at: 1500ms, client: ann, write: { x: 2 } }
  - { at: 2s, client: ann, read: x, consistency: eventual, asks: n3 }
faults:
  - { at: 1s, for: 2s, partition: [[n1], [n3]] }
expect: { read-your-writes: violated }
