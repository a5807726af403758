question: How long does Sentinel take with down-after-milliseconds 5000?
duration: 60s
cluster: { system: redis, nodes: 6, settings: { failover: watchers, watchers: 3, failover-after: 5s } }
clients:
  - { name: c, workload: register, rate: 20/s }
faults:
  - { at: 2s, crash: primary }
expect: { unavailable-for: "< 7s" }
