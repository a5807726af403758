question: Can a slow clock make quorum writes disappear?
duration: 6s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 2, write-quorum: 2, order: clock }, clocks: { n2: { offset: -500ms } } }
network: { latency: 2ms }
clients:
  - { name: ann, workload: { register: { keys: 1 } }, rate: 10/s, sees: [n1] }
  - { name: ben, workload: { register: { keys: 1 } }, rate: 10/s, sees: [n2] }
