name: hazelcast
question: Does the Raft of Hazelcast's CP subsystem keep its promises?
duration: 20s
cluster:
  protocol: hazelcast
  nodes: 3
  # Runs of a hunt are short, so a leader is given up after 2 s instead of 25 s.
  settings: { election-timeout: 1s, heartbeat: 1s, missed-heartbeats: 2 }
clients:
  - { name: c, count: 2, workload: { register: { keys: 1 } }, rate: 2/s, timeout: 1s }
