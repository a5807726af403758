name: raft-count-repeated-votes-smallest
seed: 4
duration: 8ms
cluster:
  protocol: raft
  nodes: 4
  settings: { bugs: [count-repeated-votes] }
network:
  latency: { uniform: 250us..750us }
faults:
  - { at: 2ms, duplicate: { share: 80%, by: 500us } }
  - { at: 2ms, timeout: n4 }
  - { when: commit, timeout: it, at: 1ms }
  - { when: { event: commit, nth: 2 }, timeout: it, at: 1ms }
  - { when: { event: commit, nth: 3 }, timeout: it, at: 1ms }
expect:
  elected-by-quorum: violated
