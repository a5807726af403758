name: raft-commit-old-term-smallest
seed: 94
duration: 600ms
cluster:
  protocol: raft
  nodes: [n2, n3, n4]
  settings: { bugs: [commit-old-term], entries-per-message: 2 }
network:
  latency: 2ms
clients:
  - { name: c2, retry: 28800us, timeout: 32ms }
script:
  - { at: 300ms, client: c2, write: { x: 2 } }
  - { at: 300ms, client: c2, write: { x: 1 } }
  - { at: 300ms, client: c2, write: { x: 3 } }
faults:
  - { at: 0ms, loss: { share: 85%, type: AppendEntries } }
expect:
  committed-in-own-term: violated
