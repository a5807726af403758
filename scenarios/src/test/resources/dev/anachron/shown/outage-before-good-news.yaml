# Right: the answer has the outage of 807 ms.
duration: 3s
cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
clients:
  - { name: c, count: 2, workload: register, rate: 20/s }
faults: [{ at: 1s, for: 1s, partition: [[leader,c1],[others,c2]] }]
