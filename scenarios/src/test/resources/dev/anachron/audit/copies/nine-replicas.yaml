name: nine-replicas
duration: 1s
cluster:
  protocol: quorum
  nodes: [amsterdam-west, berlin, cairo, dublin, espoo, frankfurt, geneva, helsinki, istanbul]
  settings: { read-quorum: 3, write-quorum: 4 }
clients: [ { name: a, sees: [berlin] }, { name: b, sees: [istanbul] } ]
script:
  - { at: 100ms, client: a, write: { meeting-room: Aula } }
  - { at: 500ms, client: a, write: { meeting-room: Laboratory } }
  - { at: 600ms, client: b, read: meeting-room }
faults:
  - { at: 400ms, partition: [[amsterdam-west, berlin, cairo, dublin, geneva, a], [espoo, frankfurt, helsinki, istanbul, b]] }
