name: clock-ends-lease
question: Can two workers hold the lock at once?
seed: 1
duration: 2s
cluster: { protocol: lock, nodes: 2, settings: { clock: wall, fencing: none, lease: 2s } }
network: { latency: 2ms }
clients:
  - { name: ann }
  - { name: bob }
script:
  - { at: 100ms, client: ann, acquire: lock }
  - { at: 500ms, client: bob, acquire: lock }
  - { at: 800ms, client: ann, locked-write: { x: 1 } }
faults:
  - { at: 300ms, clock: { on: n1, jump: 3s } }
expect: { mutual-exclusion: violated }
