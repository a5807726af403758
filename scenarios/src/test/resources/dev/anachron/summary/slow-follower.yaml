question: Does one slow follower slow down Raft's writes?
duration: 5s
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1 } }
network: { latency: 2ms }
clients:
  - { name: app, workload: { register: { reads: 0% } }, rate: 10/s }
faults:
  - { at: 1s, delay: { by: 50ms, from: n1, to: n3 } }
base: one-slow
variants:
  both-slow: { faults.1.delay.to: [n2, n3] }
