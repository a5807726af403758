# Right: reads are quick: well under 4 s, not read-only.
duration: 8s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 2 } }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 50/s, sees: [n1], timeout: 2s }
faults:
  - { at: 2s, for: 4s, delay: { by: 200ms, from: n1, to: [n2, n3] } }
