name: refused-then-waiting
seed: 1
duration: 4s
cluster: { protocol: lock, nodes: 2, settings: { lease: 2500ms } }
network: { latency: 2ms }
clients:
  - { name: ann }
  - { name: c1, workload: lock, think: 50ms, from: 300ms }
script:
  - { at: 100ms, client: ann, acquire: lock }
