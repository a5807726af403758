question: Does the leader survive a pause of 700 ms?
duration: 8s
cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 1500ms..2s, preferred: 1, preferred-starts: true } }
clients:
  - { name: clerk, workload: { register: { reads: 0% } }, rate: 10/s, timeout: 2s, retry: 2s }
faults:
  - { at: 4s, for: 700ms, pause: n1 }
