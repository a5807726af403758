duration: 5s
cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
network: { latency: 10ms }
clients:
  - { name: ann }
script:
  - { at: 500ms, client: ann, write: { x: 1 } }
  - { at: 965ms, client: ann, write: { x: 2 } }
  - { at: 1125ms, client: ann, read: x }
faults:
  - { at: 10ms, timeout: n1 }
  - { at: 1s, restart: all }
  - { at: 1100ms, timeout: n1 }
