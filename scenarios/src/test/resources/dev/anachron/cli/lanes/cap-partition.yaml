name: cap-partition
question: Consistency or availability? What becomes of each level when the network splits?
seed: 4
duration: 10s
cluster:
  protocol: raft
  nodes: [n1, n2, n3, n4, n5]
  settings:
    election-timeout: 150ms..300ms
    heartbeat: 50ms
    pre-vote: true
    max-staleness: 500ms
network:
  latency: { lognormal: { median: 2ms, p99: 9ms } }
clients:
  - name: inside
    sees: [n1, n2, n3, n4, n5]
    workload: { register: { keys: 1, reads: 50%, values: counted } }
    rate: 20/s
    retry: 50ms
    timeout: 200ms
    routing: leader
  - name: outside
    sees: [n4, n5, n1, n2, n3]
    workload: { register: { keys: 1, reads: 90%, values: counted } }
    rate: 20/s
    retry: 50ms
    timeout: 200ms
    routing: leader
faults:
  - { at: 500ms, transfer: n4 }
  - { at: 3s, for: 4s, partition: [[n4, n5, outside], [n1, n2, n3, inside]] }
expect: { linearizable: holds, availability: "< 0.88" }
