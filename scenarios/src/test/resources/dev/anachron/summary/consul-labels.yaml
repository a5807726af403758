question: Can Consul's default reads be stale?
duration: 50s
cluster: { system: consul, nodes: 3 }
clients:
  - { name: reader, workload: { register: { reads: 100% } }, rate: 20/s }
  - { name: writer, workload: { register: { reads: 0% } }, rate: 10/s }
faults:
  - { at: 15s, for: 20s, partition: [[leader, reader], [others, writer]] }
variants:
  pause: { faults.1: { at: 15s, for: 20s, pause: leader } }
  both: { faults.+: { at: 15s, for: 15s, pause: leader } }
  consistent: { faults.+: { at: 15s, for: 15s, pause: leader }, clients.reader.consistency: consistent }
