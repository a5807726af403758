# The disk is overloaded: reads and writes succeed, but ever later.
duration: 1500ms
cluster: { protocol: raft, nodes: 3, disk: { write: 5ms } }
network: { latency: { uniform: 1ms..3ms } }
clients:
  - { name: web, workload: register, rate: 500/s, arrivals: open }
