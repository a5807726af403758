duration: 80s
cluster: { system: redis, nodes: 6, settings: { failover-after: 5s } }
clients:
  - { name: c, sees: n1, workload: { register: { reads: 0% } }, think: 1s, until: 45s }
faults:
  - { at: 5s, for: 40s, partition: [[n1, c], [others]] }
expect: { lost-writes: ">= 35" }
variants:
  bounded: { cluster.settings.min-replicas-to-write: 1, expect: { lost-writes: "<= 11" } }
