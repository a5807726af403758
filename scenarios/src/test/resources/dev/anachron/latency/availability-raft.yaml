name: availability-raft
question: How available is Raft if its majority is down for 4 of 40 seconds?
duration: 40s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c, workload: register, rate: 50/s, timeout: 150ms }
faults:
  - { at: 10s, for: 2s, crash: [n1, n2] }
  - { at: 30s, for: 2s, crash: [n2, n3] }
measure: { deadline: 150ms }
about: availability
