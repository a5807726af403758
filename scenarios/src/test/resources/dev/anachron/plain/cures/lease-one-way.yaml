duration: 5s
cluster: { protocol: primary-backup, nodes: 6, settings: { failover: watchers, watchers: 3, fencing: lease } }
clients:
  - { name: w, sees: [n2, n3], workload: { register: { reads: 0% } } }
  - { name: r, sees: n1, workload: { register: { reads: 100% } } }
faults:
  - { at: 2s, partition: { from: [n1], to: [others] } }
expect: { stale-reads: "= 0", elections: "= 2" }
variants:
  far: { network.latency: 40ms, network.clients: 1ms }
