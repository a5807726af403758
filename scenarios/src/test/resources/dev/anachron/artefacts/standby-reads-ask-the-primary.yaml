name: standby
question: How many reads at a lagging standby are stale?
about: stale-share
duration: 10s
cluster: { system: postgresql, nodes: 2, settings: { synchronous_commit: local, replay-after: 1s } }
clients:
  - { name: writer, workload: { register: { reads: 0% } }, rate: 20/s }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 50/s, consistency: { reads: standby } }
variants:
  only-n2: { clients.reader.sees: n2 }
  mysql: { cluster: { system: mysql, nodes: 2, settings: { replay-after: 1s } }, clients.reader.consistency: { reads: replica } }
  far: { network: { latency: 1ms, regions: { eu: [n1, writer, reader], us: [n2] }, between: { eu-us: 40ms } } }
