name: raft-truncate-always
seed: 761501
duration: 10100ms
cluster:
  protocol: raft
  nodes: 3
  settings: { bugs: [truncate-always] }
clients:
  - { name: c2, workload: { register: { reads: 50% } } }
  - { name: c3, workload: { register: { reads: 50% } } }
faults:
  - { when: election, for: 79ms, hold: { to: n2, at-most: 1 } }
expect:
  behind-for: "> 3s"
