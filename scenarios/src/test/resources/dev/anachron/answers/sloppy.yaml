question: Does R + W > N still protect a sloppy quorum?
duration: 5s
cluster: { protocol: quorum, nodes: 5, settings: { replicas: 3, sloppy: true, hints: true } }
network: { latency: 2ms }
clients:
  - { name: ann, sees: [n1], workload: { register: { reads: 0% } }, rate: 4/s, retry: 600ms }
  - { name: bob, sees: [n5], workload: { register: { reads: 100% } }, rate: 6/s, retry: 600ms }
faults:
  - { at: 1500ms, for: 2s, partition: [[n1, n2], [n3, n4, n5]] }
about: stale-reads
