duration: 3s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async, fencing: lease } }
network: { latency: 1ms..5ms }
clients:
  - { name: reader, workload: { register: { reads: 100% } }, rate: 40/s }
  - { name: writer, workload: { register: { reads: 0%, values: counted } }, rate: 10/s }
faults:
  - { at: 1s, for: 1500ms, partition: [[n1, reader], [others, writer]] }
  - { at: 900ms, clock: { on: n1, drift: -90% } }
