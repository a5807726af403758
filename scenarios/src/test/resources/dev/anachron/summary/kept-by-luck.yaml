question: Is R=2, W=2 enough with five replicas?
duration: 5s
cluster: { protocol: quorum, nodes: 5, settings: { read-quorum: 2, write-quorum: 2 } }
network: { latency: { uniform: 1ms..9ms } }
clients:
  - { name: app, count: 4, workload: { register: { reads: 0.8 } }, rate: 50/s }
