name: counter-with-lost-update
seed: 463
duration: 15000ms
cluster: { nodes: 3, protocol: quorum, settings: { versions: last-write-wins, read-repair: async, hints: true, anti-entropy: 500ms }, disk: { sync: 1000ms } }
clients:
  - { name: c1, workload: counter, from: 500ms, until: 4000ms, rate: 240/min, consistency: { reads: quorum, writes: one } }
  - { name: c2, workload: counter, from: 500ms, until: 4000ms, rate: 1200/min, consistency: { reads: all, writes: quorum }, sees: [n2], timeout: 200ms }
  - { name: z, timeout: 900ms }
  - { name: r1, sees: [n1], timeout: 900ms }
  - { name: r2, sees: [n2], timeout: 900ms }
  - { name: r3, sees: [n3], timeout: 900ms }
script:
  - { at: 7000ms, client: z, write: { w: 1 } }
  - { at: 9000ms, client: z, read: likes, consistency: all }
  - { at: 11000ms, client: r1, read: likes, consistency: one }
  - { at: 11000ms, client: r2, read: likes, consistency: one }
  - { at: 11000ms, client: r3, read: likes, consistency: one }
  - { at: 13000ms, client: z, read: likes, consistency: all }
faults:
  - { at: 2453ms, for: 2000ms, partition: [[n2, n1, c1], [n3, c2]] }
