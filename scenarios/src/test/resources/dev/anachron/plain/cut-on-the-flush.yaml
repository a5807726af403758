question: How many writes does a power cut lose?
duration: 10s
cluster: { protocol: raft, nodes: 3, disk: { sync: 1s } }
clients:
  - { name: c, workload: register }
faults:
  - { at: 5s, for: 1s, power-cut: all }
about: lost-writes
sweep: { seeds: 1..3, vary: { cluster.disk.sync: [100ms, 500ms, 1s, 2s, 5s] } }
