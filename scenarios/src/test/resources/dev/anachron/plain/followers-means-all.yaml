question: What do distant followers cost?
duration: 10s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c, workload: register }
faults:
  - { at: 0s, delay: { by: 20ms, to: followers } }
variants:
  later: { faults.1.at: 500ms }
