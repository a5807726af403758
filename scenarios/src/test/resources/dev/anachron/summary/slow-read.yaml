# The first read waits for the end of the pause, and the second is quick.
duration: 2s
cluster: { protocol: primary-backup, nodes: 1 }
network: { latency: 1ms }
clients: [{ name: c1, retry: 1s }]
script:
  - { at: 100ms, client: c1, write: { x: 1 } }
  - { at: 599ms, client: c1, read: x }
  - { at: 1500ms, client: c1, read: x }
faults: [{ at: 500ms, for: 500ms, pause: n1 }]
