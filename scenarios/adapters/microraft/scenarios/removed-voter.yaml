name: microraft-removed-voter
question: Can a node that was removed still become leader?
seed: 11
duration: 35s
cluster: { protocol: microraft, nodes: 3 }
clients: [{ name: c2 }]
script:
  - { at: 28235ms, client: c2, write: { x: 1 } }
faults:
  - { at: 500ms, loss: { share: 30% } }
  - { at: 3787ms, membership: { remove: n3 } }
  - { at: 30235ms, membership: { remove: n1 } }
  - { at: 32235ms, restart: all }
expect: { leader-completeness: violated }
variants:
  no-restart: { faults.4: none, expect.leader-completeness: holds }
