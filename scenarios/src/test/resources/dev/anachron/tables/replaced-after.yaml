duration: 5s
question: Does the leader change?
about: leader-changes
cluster: { protocol: raft, nodes: 3 }
measure: { until: 1050ms }
faults: [{ at: 1s, crash: leader }]
