name: paxos-reuse-ballot-smallest
seed: 3
duration: 700ms
cluster:
  protocol: paxos
  nodes: 1
  settings: { bugs: [reuse-ballot] }
clients:
  - { name: c3 }
script:
  - { at: 300ms, client: c3, write: { x: 1 } }
faults:
  - { when: commit, for: 60ms, crash: [leader], at: 100ms }
expect:
  safe-proposals: violated
