name: discovery
question: How long do callers keep calling a dead server?
duration: 7s
cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 2s } }
clients:
  - { name: s1, workload: service, think: 400ms }
  - { name: s2, workload: service, think: 600ms }
  - { name: caller, workload: discovery, think: 800ms }
faults: [ { at: 2s, pause: s1 } ]
expect: { unavailable-for: "< 1s" }
