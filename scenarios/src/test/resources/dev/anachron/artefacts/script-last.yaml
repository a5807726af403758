name: script-last
duration: 60s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: a } ]
script:
  - { at: 1s, client: a, write: { x: 1 } }
  - { at: 2s, client: a, read: x }
  - { at: 3s, client: a, write: { x: 2 } }
  - { at: 4s, client: a, read: x }
  - { at: 5s, client: a, write: { x: 3 } }
faults: [ { at: 4900ms, for: 1200ms, crash: followers } ]
about: availability
