name: late-retry-of-delete
seed: 2691
duration: 3400ms
cluster: { protocol: quorum, nodes: 1, disk: { write: { uniform: 4917us..19ms } } }
network: { latency: { uniform: 8ms..34ms } }
clients:
  - { name: c2, workload: { register: { keys: 3, deletes: 20%, skew: 1 } }, rate: 25/s, retry: 27ms, backoff: 34ms }
  - { name: c3, workload: { register: { keys: 3, skew: 1 } }, rate: 7/s }
  - { name: final-n1 }
script:
  - { at: 2900ms, client: final-n1, read: z, consistency: all }
  - { at: 2900ms, client: final-n1, read: x, consistency: eventual }
faults:
  - { at: 600ms, pause: [c2, c3] }
