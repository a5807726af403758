name: jgroups-raft-lowered-term
question: Does a node keep its term when it catches up and then restarts?
duration: 16s
cluster: { protocol: jgroups-raft, nodes: 3, settings: { flush-votes: true } }
clients:
  - { name: c1, timeout: 1s }
script:
  - { at: 3500ms, client: c1, write: { x: 1 } }
faults:
  # n2 misses the entry of term 1.
  - { at: 1500ms, for: 5s, partition: [[n2], [n1, n3]] }
  # n2 votes in term 2, and then gets that entry.
  - { at: 4s, for: 7s, partition: [[n3], [n1, n2]] }
  - { at: 11s, restart: n2 }
  - { at: 11s, partition: [[n1], [n2, n3]] }
expect: { election-safety: violated }
variants:
  kept: { cluster.settings.keep-term: true, expect.election-safety: holds }
