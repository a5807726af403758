name: only-watcher
seed: 1
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { failover: watchers, watchers: 1 } }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 20/s, count: 2 }
faults:
  - { at: 700ms, crash: n3 }
  - { at: 1500ms, for: 2s, crash: n1 }
expect: { unavailable-for: "> 1500ms" }
