question: Does a quorum hide the GC pauses of one replica?
duration: 6s
cluster: { protocol: quorum, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: app, workload: register, rate: 40/s, sees: [n1] }
faults:
  - { at: 500ms, gc: { on: n3, every: 400ms, pause: 150ms } }
