name: refused-duplicate
seed: 7
duration: 700ms
cluster:
  protocol: paxos
  nodes: 3
  settings: { bugs: [count-refusals] }
network:
  latency: { uniform: 4100us..12ms }
clients:
  - { name: c2, retry: 58500us, timeout: 65ms }
  - { name: c3 }
script:
  - { at: 0ms, client: c3, write: { x: 1 } }
  - { at: 0ms, client: c2, read: x }
  - { at: 80ms, client: c2, read: x }
  - { at: 100ms, client: c2, read: x }
  - { at: 100ms, client: c2, read: x }
  - { at: 200ms, client: c2, read: x }
  - { at: 300ms, client: c2, write: { x: 2 } }
  - { at: 300ms, client: c2, read: x }
  - { at: 300ms, client: c3, write: { x: 3 } }
  - { at: 300ms, client: c3, read: x }
  - { at: 300ms, client: c2, read: x }
  - { at: 300ms, client: c2, read: x }
  - { at: 419ms, client: c3, read: x }
  - { at: 430ms, client: c2, read: x }
faults:
  - { at: 343ms, duplicate: { from: all, to: n1, share: 80%, by: { uniform: 1us..8200us } } }
  - { at: 420ms, for: 10ms, delay: { from: n2, by: 200ms, to: all } }
  - { at: 500ms, hold: { to: all, from: leader } }
expect:
  agreement: violated
