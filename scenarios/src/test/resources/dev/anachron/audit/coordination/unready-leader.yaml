name: unready-leader
duration: 1300ms
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, bugs: [read-before-own-commit] } }
network: { latency: 2ms, links: { n2-n3: 10ms } }
clients:
  - { name: c1, sees: [n2], workload: { register: { keys: 1, reads: 100% } }, rate: 500/s, timeout: 30ms, retry: 2ms }
  - { name: c2, sees: [n1], workload: { register: { keys: 1, reads: 0% } }, rate: 200/s }
faults:
  - { at: 400ms, for: 300ms, partition: [[n3], [n1, n2]] }
  - { at: 699ms, crash: n1 }
