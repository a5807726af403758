question: How long does the failover take?
duration: 30s
cluster: { protocol: primary-backup, nodes: 6, settings: { failover: watchers, watchers: 3, failover-after: 1s } }
clients:
  - { name: c, workload: register, rate: 20/s }
faults:
  - { at: 2s, crash: primary }
expect: { unavailable-for: "< 1500ms" }
