duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async, replay-after: 50ms } }
clients:
  - { name: writer, workload: { register: { reads: 0% } }, rate: 20/s }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 20/s, sees: [n3], consistency: eventual }
faults:
  - { at: 1s, for: 1s, partition: [[leader, writer], [others, reader]] }
