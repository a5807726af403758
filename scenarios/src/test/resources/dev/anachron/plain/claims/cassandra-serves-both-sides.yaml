# Cassandra answers quickly on both sides of a partition, but with old values. ("Consistency & Consensus")
duration: 5s
cluster: { system: cassandra, nodes: 4 }
network: { latency: 1ms, regions: { us: [n1, n2, alice], eu: [n3, n4, bob] }, between: { us-eu: 40ms } }
clients:
  - { name: alice, workload: register, consistency: ONE, rate: 30/s }
  - { name: bob, workload: register, consistency: ONE, rate: 30/s }
faults: [{ at: 1s, for: 3s, partition: [[n1, n2, alice], [n3, n4, bob]] }]
measure: { from: 1s, until: 4s }
expect: { availability: "= 1", latency.read.max: "< 6ms", latency.write.max: "< 6ms", stale-share: "> 25%", linearizable: violated }
