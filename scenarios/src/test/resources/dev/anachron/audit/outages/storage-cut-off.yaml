name: storage-cut-off
seed: 1
duration: 4s
cluster: { protocol: lock, nodes: 2, settings: { register: true } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: lock, think: 50ms }
faults:
  - { at: 1s, for: 2s, partition: { links: [n1-n2] } }
expect: { unavailable-for: "> 1500ms" }
