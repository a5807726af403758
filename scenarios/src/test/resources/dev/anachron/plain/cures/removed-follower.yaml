name: removed-follower
duration: 12s
cluster: { protocol: raft, nodes: 5, settings: { preferred-starts: true } }
clients:
  - { name: a, workload: register, rate: 20/s }
faults:
  - { at: 2s, membership: { remove: n5 } }
expect: { availability: "= 1", elections: "= 1" }
variants:
  etcd: { cluster: { system: etcd, nodes: 5 } }
