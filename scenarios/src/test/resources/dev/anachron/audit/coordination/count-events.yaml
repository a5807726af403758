name: count-events
duration: 1500ms
cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 500ms } }
clients:
  - { name: shop, workload: { configuration: { bugs: [count-events] } }, think: 300ms }
  - { name: ann }
network: { latency: 1ms, regions: { eu: [n1, n2, n3, ann], us: [shop] }, between: { eu-us: 30ms } }
script:
  - { at: 200ms, client: ann, write: { config: 1 } }
  - { at: 700ms, client: ann, write: { config: 2 } }
  - { at: 715ms, client: ann, write: { config: 3 } }
expect: { stale-reads: "= 0" }
