name: raft-discard-newer-entries-smallest
seed: 1
duration: 300ms
cluster:
  protocol: raft
  nodes: 2
  settings: { bugs: [discard-newer-entries], snapshot-every: 2 }
clients:
  - { name: c1 }
  - { name: c2 }
script:
  - { at: 100ms, client: c2, write: { x: 1 } }
  - { at: 100ms, client: c1, write: { x: 2 } }
expect:
  leader-append-only: violated
