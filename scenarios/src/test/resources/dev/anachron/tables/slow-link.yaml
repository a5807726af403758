# Right: table and slide say that all 18 requests from 2.019 s to 6.045 s were late (4.0 s). unavailable-for stays 209 ms, availability 53.1 %.
duration: 8s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 2, write-quorum: 2 } }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 50/s, sees: [n1], timeout: 2s }
faults:
  - { at: 2s, for: 4s, delay: { by: 200ms, from: n1, to: [n2, n3] } }
