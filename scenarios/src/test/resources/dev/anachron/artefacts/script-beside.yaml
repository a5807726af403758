name: script-beside
duration: 21s
measure: { from: 1s }
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: c, workload: register, rate: 20/s }, { name: a } ]
script:
  - { at: 2s, client: a, write: { y: 2 } }
  - { at: 20s, client: a, read: y }
faults: [ { at: 1900ms, for: 1200ms, partition: [[a], [all]] } ]
about: availability
