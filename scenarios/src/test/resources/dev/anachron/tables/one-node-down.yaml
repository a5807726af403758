question: Why do writes fail when one of three nodes is down?
duration: 20s
cluster: { system: cassandra, nodes: 3, settings: { replicas: 1 } }
clients:
  - { name: app, workload: { register: { keys: 300, reads: 0% } }, rate: 50/s, consistency: { reads: ONE, writes: QUORUM } }
faults:
  - { at: 10s, crash: n3 }
variants:
  rf2: { cluster.settings.replicas: 2 }
  rf3: { cluster.settings.replicas: 3 }
