duration: 10s
cluster: { protocol: primary-backup, nodes: 6, settings: { failover: watchers, watchers: 3, promotes: in-sync } }
network: { latency: 40ms, clients: 1ms }
clients:
  - { name: c, workload: register }
faults:
  - { at: 2s, crash: primary }
expect: { unavailable-for: "< 1s" }
