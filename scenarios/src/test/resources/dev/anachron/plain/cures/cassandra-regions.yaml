duration: 8s
cluster: { system: cassandra, nodes: 6, settings: { replicas-per-region: 3 } }
network: { regions: { eu: [n1, n2, n3, w], us: [n4, n5, n6, r] }, between: { eu-us: 45ms } }
clients:
  - { name: w, workload: { register: { reads: 0% } }, rate: 5/s, consistency: LOCAL_QUORUM }
  - { name: r, workload: { register: { reads: 100% } }, rate: 20/s, consistency: LOCAL_QUORUM }
expect: { stale-reads: "> 0" }
variants:
  each: { clients.w.consistency: EACH_QUORUM, expect: { stale-reads: "= 0", latency.write.p50: "> 90ms" } }
