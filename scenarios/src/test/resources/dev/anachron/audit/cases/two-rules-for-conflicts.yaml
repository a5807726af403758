# n2 drops c1's item for its own later one. n1 executes both, and so still has it.
name: two-rules-for-conflicts
duration: 1s
cluster:
  protocol: multi-primary
  nodes: 2
  settings: { conflicts: replay }
  versions: { new: { settings: { conflicts: last-write-wins }, nodes: [n2] } }
network: { latency: 10ms }
clients: [{ name: c1, sees: [n1] }, { name: c2, sees: [n2] }]
script:
  - { at: 100ms, client: c1, insert: { cart: 1 } }
  - { at: 105ms, client: c2, insert: { cart: 2 } }
  - { at: 500ms, client: c1, read: cart }
