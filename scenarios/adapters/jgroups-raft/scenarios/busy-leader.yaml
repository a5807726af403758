name: jgroups-raft-busy-leader
question: Does a follower catch up while clients keep the leader busy?
duration: 20s
cluster: { protocol: jgroups-raft, nodes: 3 }
clients:
  - { name: c1, workload: { register: { keys: 1, reads: 0% } }, rate: 10/s, timeout: 300ms }
faults:
  - { at: 2s, for: 2s, crash: n3 }
  # n3 has been back for six seconds, and still lacks the entries that it missed.
  - { at: 10s, crash: n2 }
expect: { unavailable-for: "> 9s" }
variants:
  short-interval: { cluster.settings.resend-interval: 20ms, expect.unavailable-for: "< 3s" }
