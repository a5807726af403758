name: far-replica
question: How long does a write take?
seed: 1
duration: 4s
cluster: { protocol: quorum, nodes: 3 }
network: { latency: 2ms, links: { n1-n3: 70ms, n2-n3: 70ms } }
clients:
  - { name: c1, workload: { register: { reads: 0% } }, rate: 5/s, sees: n1, consistency: { writes: all } }
expect: { latency.write.p50: "> 100ms" }
