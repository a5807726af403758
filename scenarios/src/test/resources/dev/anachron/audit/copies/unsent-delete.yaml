name: unsent-delete
seed: 1
duration: 3s
cluster: { protocol: lab-store, nodes: 3, settings: { heartbeat: 100ms, election-timeout: 300ms } }
network: { latency: 2ms }
clients:
  - { name: ann }
  - { name: bob, sees: n2 }
script:
  - { at: 1100ms, client: ann, write: { x: 1 } }
  - { at: 1500ms, client: ann, delete: x }
  - { at: 2000ms, client: bob, read: x, consistency: eventual }
expect: { linearizable: violated }
