name: refused-swap-first
duration: 3800ms
cluster: { protocol: quorum, nodes: 3, disk: { sync: 736ms } }
clients:
  - { name: c1 }
  - { name: final-n1 }
  - { name: final-n2 }
  - { name: final-n3 }
script:
  - { at: 131ms, client: c1, cas: { u: [900001, item 900001] } }
  - { at: 132ms, client: c1, put-if-absent: { u: 900002 } }
  - { at: 3300ms, client: final-n1, read: u, consistency: all }
  - { at: 3300ms, client: final-n2, asks: n2, read: u }
  - { at: 3300ms, client: final-n3, asks: n3, read: u, consistency: eventual }
faults:
  - { at: 355ms, for: 50ms, power-cut: all }
