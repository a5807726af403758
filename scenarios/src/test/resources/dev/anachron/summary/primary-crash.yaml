question: How long does a failover take when the primary crashes?
duration: 5s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: semi-sync } }
network: { latency: 2ms }
clients:
  - { name: app, workload: register, rate: 30/s }
faults:
  - { at: 2s, crash: primary }
