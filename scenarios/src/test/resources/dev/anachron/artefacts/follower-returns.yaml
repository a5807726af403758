name: follower-returns
question: Do clients notice that one follower is cut off for a while?
duration: 70s
measure: { from: 15s }
base: cockroachdb
cluster: { system: cockroachdb, nodes: 3 }
clients:
  - { name: app, workload: register, rate: 10/s }
faults:
  - { at: 20s, for: 20s, partition: [[n2], [n1, n3]] }
variants:
  spanner: { cluster.system: spanner }
  with-pre-vote: { cluster.settings.pre-vote: true }
