name: only-in-a-backups-log
duration: 3800ms
cluster: { protocol: primary-backup, nodes: 3 }
clients:
  - { name: c1 }
  - { name: final-n1 }
  - { name: final-n2 }
  - { name: final-n3 }
script:
  - { at: 290ms, client: c1, write: { u: 900004 } }
  - { at: 3300ms, client: final-n1, read: u }
  - { at: 3300ms, client: final-n2, asks: n2, read: u, consistency: eventual }
  - { at: 3300ms, client: final-n3, asks: n3, read: u, consistency: eventual }
faults:
  - { at: 0ms, disk: { on: n1, rollback: 64ms } }
  - { at: 735ms, for: 50ms, power-cut: all }
