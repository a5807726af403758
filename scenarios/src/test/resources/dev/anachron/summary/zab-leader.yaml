question: How long do writes stop when the ZAB leader freezes?
duration: 6s
cluster: { protocol: zab, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: app, workload: { register: { reads: 0% } }, rate: 20/s }
faults:
  - { at: 2s, for: 2s, pause: leader }
about: unavailable-for
