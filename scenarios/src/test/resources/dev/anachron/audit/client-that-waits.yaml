name: client-that-waits
question: Does an outage end where the script stops looking, however late the client asks again?
duration: 60s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: c1 } ]
script:
  - { at: 1s, client: c1, write: { x: 1 } }
  - { at: 50s, client: c1, read: x }
faults:
  - { at: 900ms, for: 1500ms, partition: [[clients], [all]] }
