question: Why does the primary not recover after a short pause?
duration: 4s
cluster: { protocol: primary-backup, nodes: 2, handler-times: { Request: 7ms }, settings: { failover: none } }
network: { latency: 1ms }
clients:
  - { name: web, sees: [n1], workload: { register: { reads: 100% } }, rate: 100/s, arrivals: open, retry: 200ms }
faults:
  - { at: 1s, for: 2s, delay: { by: 20ms, from: n1, to: n2 } }
  - { at: 1500ms, for: 400ms, pause: n1 }
about: latency.read.p99
base: eager
variants:
  patient: { clients.web.retry: 1s }
