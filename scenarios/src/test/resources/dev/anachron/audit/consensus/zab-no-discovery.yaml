name: zab-no-discovery
seed: 1
duration: 800ms
cluster:
  protocol: zab
  nodes: 3
  settings: { bugs: [no-discovery] }
faults:
  - { at: 100ms, delay: { from: all, to: leader, by: 370ms } }
expect:
  election-safety: violated
