name: server-behind
duration: 3s
cluster: { protocol: zab, nodes: [zk1, zk2, zk3], settings: { session-timeout: 1s, sync-limit: 2s, bugs: [server-behind-takes-over] } }
network: { latency: 5ms }
clients:
  - { name: c1, sees: [zk2, zk3, zk1], workload: election, think: 500ms }
  - { name: c2, sees: [zk2, zk3, zk1], workload: election, think: 600ms }
  - { name: c3, sees: [zk3, zk1, zk2], workload: election, think: 700ms }
faults:
  - { at: 1200ms, pause: c2 }
  - { at: 1600ms, partition: [[zk1], [zk2, zk3]] }
  - { at: 2400ms, partition: [[c3], [zk3]] }
expect: { single-system-image: holds }
