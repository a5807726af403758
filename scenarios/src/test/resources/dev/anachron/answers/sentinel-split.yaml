name: sentinel-split
question: Does Redis lose acknowledged writes when the master is cut off with a client?
duration: 6s
cluster: { protocol: primary-backup, nodes: [r1, r2, s1, s2, s3], settings: { failover: watchers, watchers: 3, tell-after: 200ms } }
clients:
  - { name: c1, sees: [r1], workload: { register: { reads: 0% } }, rate: 10/s }
faults: [ { at: 2s, for: 2s, partition: [[r1, c1], [r2, s1, s2, s3]] } ]
