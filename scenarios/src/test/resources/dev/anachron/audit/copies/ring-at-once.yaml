name: ring-at-once
seed: 1
duration: 2s
cluster: { protocol: quorum, nodes: 4, settings: { replicas: 1, joining: 2, joining-at: 1s, ring-change: at-once } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: { register: { keys: 5 } }, rate: 30/s }
faults:
  - { at: 800ms, for: 600ms, delay: { by: 3ms, to: n2 } }
expect: { linearizable: violated }
