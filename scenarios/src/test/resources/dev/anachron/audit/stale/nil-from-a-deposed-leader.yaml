# c2's unanswered addition does not excuse reads that lack c3's own.
seed: 96
duration: 1260ms
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c2, consistency: { reads: eventual }, routing: roaming }
  - { name: c3, consistency: { reads: eventual }, routing: roaming }
script:
  - { at: 560ms, client: c3, add: { x: -1 } }
  - { at: 590ms, client: c2, read: x }
  - { at: 620ms, client: c2, add: { x: 1 } }
  - { at: 650ms, client: c2, add: { x: -1 } }
  - { at: 655ms, client: c3, read: x }
  - { at: 660ms, client: c3, read: x }
faults: [{ at: 480ms, for: 200ms, partition: [[n3], [n1, n2]] }]
