name: sums-on-two-branches
duration: 3800ms
cluster: { protocol: primary-backup, nodes: 2, disk: { sync: 602ms } }
clients:
  - { name: c1, workload: { counter: {  } } }
  - { name: final-n1 }
  - { name: final-n2 }
script:
  - { at: 3300ms, client: final-n1, read: likes }
  - { at: 3300ms, client: final-n2, asks: n2, read: likes, consistency: eventual }
faults:
  - { at: 711ms, for: 50ms, power-cut: leader }
  - { at: 1000ms, pause: [c1] }
