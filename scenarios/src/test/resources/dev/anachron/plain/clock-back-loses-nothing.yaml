question: Does a clock that jumps back lose a write?
duration: 10s
cluster: { protocol: quorum, nodes: 3 }
clients:
  - { name: a }
faults:
  - { at: 5500ms, clock: { on: all, jump: -3s } }
script:
  - { at: 5s, client: a, write: { x: 1 } }
  - { at: 6s, client: a, write: { x: 2 } }
  - { at: 7s, client: a, read: x }
