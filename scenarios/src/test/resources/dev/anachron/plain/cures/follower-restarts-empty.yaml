name: follower-restarts-empty
duration: 30s
cluster: { system: etcd, nodes: 3 }
clients:
  - { name: w, workload: { register: { keys: 1, reads: 0% } }, rate: 1/s }
  - { name: r, sees: n3, consistency: { reads: serializable }, workload: { register: { keys: 1, reads: 100% } }, rate: 50/s, arrivals: open }
faults:
  - { at: 25s, for: 1230ms, crash: n3 }
expect: { staleness.max: "< 1230ms" }
variants:
  mongodb: { cluster.system: mongodb, clients.r.consistency.reads: nearest }
  dynamodb: { cluster.system: dynamodb, clients.r.consistency.reads: eventual }
  cosmos: { cluster.system: cosmos-db, clients.r.consistency.reads: Eventual }
  consul: { cluster.system: consul, clients.r.consistency.reads: stale }
  zk: { cluster.system: zookeeper, clients.r.consistency.reads: read }
