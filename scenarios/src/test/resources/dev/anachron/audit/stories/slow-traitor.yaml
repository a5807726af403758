name: slow-traitor
question: Can a malicious PBFT primary slow everything down without being replaced?
duration: 5s
cluster:
  protocol: pbft
  nodes: 4
clients:
  - { name: ann, workload: { register: { reads: 0% } }, rate: 5/s }
faults:
  - { at: 1s, byzantine: { on: n1, delay: 150ms } }
expect: { latency.write.p50: "> 100ms", elections: "= 1" }
