name: jgroups-raft-deleted-term
question: Does a follower keep its matching entries when a later one conflicts?
duration: 12s
cluster: { protocol: jgroups-raft, nodes: 3 }
clients:
  - { name: c1, timeout: 100ms }
  - { name: c2, timeout: 100ms }
script:
  - { at: 2100ms, client: c1, write: { x: 1 }, asks: n1 }
  - { at: 2101ms, client: c2, write: { x: 2 }, asks: n1 }
  - { at: 5s, client: c1, write: { x: 3 }, asks: n3 }
  - { at: 5500ms, client: c2, write: { x: 4 }, asks: n3 }
faults:
  # n3 gets only the first entry, and n2 none.
  - { at: 2s, loss: { share: 100%, type: AppendEntriesRequest, to: n2 } }
  - { at: 2101500us, loss: { share: 100%, type: AppendEntriesRequest, from: n1 } }
  - { at: 2200ms, for: 4s, power-cut: n1 }
  - { when: truncation, crash: n3 }
expect: { durability: violated }
variants:
  no-second-write: { script.2: none, expect.durability: holds }
