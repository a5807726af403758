name: script-two
duration: 8s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: a }, { name: b } ]
script:
  - { at: 1s, client: a, write: { x: 1 } }
  - { at: 1s, client: b, read: x }
  - { at: 3s, client: a, write: { x: 2 } }
  - { at: 3s, client: b, read: x }
  - { at: 5s, client: a, write: { x: 3 } }
  - { at: 5s, client: b, read: x }
faults: [ { at: 0s, partition: [[b], [all]] } ]
about: availability
