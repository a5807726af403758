name: paxos-execute-past-gaps-smallest
seed: 1
duration: 300ms
cluster:
  protocol: paxos
  nodes: [n1, n3]
  settings: { bugs: [execute-past-gaps] }
network:
  latency: { uniform: 410us..8200us }
clients:
  - { name: c1 }
  - { name: c3 }
script:
  - { at: 200ms, client: c3, read: x }
  - { at: 200ms, client: c1, read: x }
expect:
  state-machine-safety: violated
