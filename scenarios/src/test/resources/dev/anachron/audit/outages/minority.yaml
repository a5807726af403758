name: minority
duration: 4s
cluster: { protocol: raft, nodes: 3 }
clients: [ { name: a, workload: register, rate: 20/s } ]
faults:
  - { at: 50ms, timeout: n1 }
  - { at: 1s, for: 2s, partition: [[n1, a], [n2, n3]] }
expect: { unavailable-for: "< 500ms" }
