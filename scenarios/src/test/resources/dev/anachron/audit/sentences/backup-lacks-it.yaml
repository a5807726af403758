duration: 2s
cluster: { protocol: primary-backup, nodes: 2, settings: { replication: async, failover: none } }
clients: [{ name: ann }]
faults:
  - { at: 50ms, partition: [[n1], [n2]] }
  - { at: 200ms, crash: n1 }
script: [{ at: 100ms, client: ann, asks: n1, write: { x: 1 } }]
