name: time-to-live
question: What do readers of the news page see?
seed: 1
duration: 4s
cluster: { protocol: cache, nodes: 3, settings: { ttl: 1s } }
network: { latency: 2ms }
clients:
  - { name: editor, workload: { register: { reads: 0% } }, rate: 3/s, sees: n1 }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 10/s, sees: [n2, n3], routing: roaming }
