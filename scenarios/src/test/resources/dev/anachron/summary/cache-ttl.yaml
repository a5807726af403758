question: How old can a cached price be?
duration: 8s
cluster: { protocol: cache, nodes: 2, settings: { ttl: 2s } }
network: { latency: 2ms }
clients:
  - { name: shop, workload: { register: { reads: 0% } }, rate: 5/s, sees: [n1] }
  - { name: visitor, workload: { register: { reads: 100% } }, rate: 20/s, sees: [n2] }
