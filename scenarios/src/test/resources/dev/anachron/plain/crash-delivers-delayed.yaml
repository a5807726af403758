question: Can a failover lose writes that the primary had acknowledged?
duration: 6s
cluster:
  protocol: primary-backup
  nodes: 3
  settings: { replication: async, failover: majority }
network: { latency: { uniform: 1ms..5ms } }
clients:
  - { name: app, workload: { register: { reads: 50%, keys: 20, values: counted } }, rate: 100/s }
faults:
  - { at: 1.5s, for: 500ms, delay: { by: 300ms, from: n1, to: [n2, n3] } }
  - { at: 2s, crash: primary }
