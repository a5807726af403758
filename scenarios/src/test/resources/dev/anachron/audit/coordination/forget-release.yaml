name: forget-release
duration: 3s
cluster: { protocol: zab, nodes: [zk1, zk2, zk3], settings: { session-timeout: 1s } }
network: { latency: 5ms }
clients:
  - { name: c1, workload: { lock-queue: { work: 200ms, bugs: [forget-release] } }, think: 500ms }
  - { name: c2, workload: { lock-queue: { work: 200ms, bugs: [forget-release] } }, think: 510ms }
faults:
  - { at: 700ms, for: 1s, partition: [[c1], [zk1]] }
expect: { unavailable-for: "< 1s" }
