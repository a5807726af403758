name: unflushed
seed: 1
duration: 1s
cluster: { protocol: quorum, nodes: 3, disk: { sync: 1s } }
clients:
  - { name: ann }
script:
  - { at: 100ms, client: ann, write: { x: 1 } }
faults:
  - { at: 200ms, for: 200ms, power-cut: all }
expect: { durability: violated }
