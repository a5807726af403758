question: Do repeated pauses of the leader cause repeated elections?
duration: 30s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c, workload: register, rate: 20/s }
faults:
  - { at: 1s, gc: { on: leader, pause: 300ms, every: 2s } }
variants:
  patient: { cluster.settings.election-timeout: 500ms..900ms }
