name: jgroups-raft-figure-8
question: Does a leader commit an entry of an earlier term by counting its copies?
duration: 22s
cluster: { protocol: jgroups-raft, nodes: 3 }
clients:
  - { name: c1, timeout: 100ms }
  - { name: c2, timeout: 100ms }
script:
  - { at: 2100ms, client: c1, write: { x: 1 }, asks: n1 }
  - { at: 6100ms, client: c2, write: { x: 2 }, asks: n2 }
faults:
  - { at: 2s, for: 4s, partition: [[n1], [n2, n3]] }
  - { at: 6s, for: 7s, partition: [[n2], [n1, n3]] }
  - { at: 13s, partition: [[n1], [n2, n3]] }
expect: { leader-completeness: violated }
variants:
  no-second-write: { script.2: none, expect.leader-completeness: holds }
