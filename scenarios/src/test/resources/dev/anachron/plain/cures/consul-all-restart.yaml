duration: 25s
cluster: { system: consul, nodes: 5, settings: { read-after-contact: false } }
network: { latency: 30ms, clients: 1ms }
clients:
  - { name: w, workload: { register: { reads: 0% } }, rate: 5/s, until: 2s }
  - { name: r, workload: { register: { reads: 100% } }, rate: 50/s, retry: 10ms }
faults:
  - { at: 3s, for: 1s, crash: all }
expect: { empty-reads: "> 0" }
variants:
  contact: { cluster.settings.read-after-contact: true, expect: { empty-reads: "= 0" } }
