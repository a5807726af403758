name: overwritten-between-reads
seed: 4
duration: 1800ms
cluster:
  protocol: raft
  nodes: [n1, n2, n4]
network:
  latency: { uniform: 410us..8200us }
clients:
  - { name: r1, consistency: eventual, routing: roaming }
  - { name: w }
script:
  - { at: 300ms, client: r1, read: x }
  - { at: 300ms, client: r1, read: x }
  - { at: 300ms, client: r1, read: x }
  - { at: 300ms, client: r1, read: x }
  - { at: 300ms, client: r1, read: x }
  - { at: 300ms, client: r1, read: x }
  - { at: 400ms, client: w, write: { x: 1 } }
  - { at: 400ms, client: r1, read: x }
  - { at: 500ms, client: r1, read: x }
  - { at: 600ms, client: r1, read: x }
  - { at: 1600ms, client: r1, read: x }
  - { at: 1600ms, client: r1, read: x }
  - { at: 1700ms, client: r1, read: x }
  - { at: 1730ms, client: w, write: { x: 2 } }
  - { at: 1730ms, client: r1, read: x }
faults:
  - { when: { event: vote, after: 10ms }, membership: { remove: [it, n1] }, at: 10ms }
