duration: 20s
cluster: { protocol: primary-backup, nodes: 8, settings: { failover: watchers, watchers: 5, failover-after: 60s } }
network:
  regions: { a: [n1, n4, app], b: [n2, n5, n6], c: [n3, n7, n8] }
  between: { a-b: 40ms, a-c: 40ms, b-c: 20ms }
clients:
  - { name: app, workload: register, rate: 10/s }
faults:
  - { at: 2s, crash: n1 }
expect: { unavailable-for: "> 15s" }
variants:
  one-second: { cluster.settings.failover-after: 1s, expect: { unavailable-for: "< 3s" } }
