name: hazelcast-late-acknowledgement
question: Does a linearizable query count an answer that was sent before the query began?
duration: 40s
cluster: { protocol: hazelcast, nodes: 3 }
network: { latency: 2ms, fifo: true }
clients: [{ name: c1, sees: n1, retry: 2s }, { name: c2, sees: [n2, n3] }]
script:
  - { at: 9400ms, client: c1, write: { x: 1 } }
  - { at: 9500ms, client: c1, read: x }
  - { at: 38s, client: c2, write: { x: 2 } }
  - { at: 38500ms, client: c1, read: x }
  - { at: 39s, client: c2, read: x }
faults:
  # n1 leads from 9 s on, so it checks its followers at 34 s and at 39 s.
  - { at: 4s, transfer: n2 }
  - { at: 9s, transfer: n1 }
  # The leader's connections stall while the first query is being acknowledged. No message is lost.
  - { at: 9500ms, for: 29100ms, jam: { from: [n2, n3], to: n1 } }
  - { at: 9510ms, for: 29200ms, jam: { from: n1, to: [n2, n3] } }
expect: { linearizable: violated }
variants:
  no-earlier-query: { script.2: none, expect.linearizable: holds }
