name: late-vote
seed: 133
duration: 1s
cluster:
  protocol: raft
  nodes: 3
  settings: { bugs: [count-stale-votes], entries-per-message: 1 }
network:
  latency: { lognormal: { median: 4100us, p99: 65ms } }
faults:
  - { at: 0ms, reorder: { share: 30%, by: 0ms..200ms } }
  - { at: 0ms, for: 300ms, replay: { from: n2, to: all, share: 100% } }
  - { at: 300ms, timeout: n3 }
  - { at: 310ms, timeout: n2 }
  - { at: 310ms, when: election, for: 610ms, hold: { from: [n2, n3], to: it } }
  - { at: 320ms, hold: { from: leader, to: all } }
expect:
  election-safety: violated
