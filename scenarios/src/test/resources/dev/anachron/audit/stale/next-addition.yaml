# The subtraction leaves in the instant of the answer, so it cannot explain the 7.
duration: 1s
cluster: { protocol: primary-backup, nodes: 2, settings: { replay-after: 300ms } }
clients: [{ name: c1, consistency: { reads: eventual } }]
script:
  - { at: 10ms, client: c1, add: { x: 7 } }
  - { at: 500ms, client: c1, add: { x: 1 } }
  - { at: 600ms, client: c1, read: x, asks: n2 }
  - { at: 600ms, client: c1, add: { x: -1 } }
