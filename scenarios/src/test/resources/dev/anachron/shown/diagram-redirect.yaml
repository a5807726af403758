question: Does Ines find her new booking at a follower that is behind?
duration: 4s
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, election-timeout: 1s..2s, preferred-starts: true } }
clients:
  - { name: ines }
script:
  - { at: 2500ms, client: ines, write: { booking: 7 } }
  - { at: 2600ms, client: ines, read: booking, asks: n2, consistency: session }
faults:
  - { at: 2s, delay: { by: 500ms, from: [n1, n3], to: n2 } }
