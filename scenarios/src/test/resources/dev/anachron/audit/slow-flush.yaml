name: slow-flush
seed: 3179
duration: 1500ms
cluster: { protocol: quorum, settings: { stores: 1, commit-wait: true, read-rule: majority-vote, separate-read: false, hints: false, parallel-flush: true }, nodes: 3, disk: { write: { exponential: { mean: 13ms } } } }
network: { latency: { fit: ymmr } }
clients:
  - { name: c1, consistency: {  } }
  - { name: c2, consistency: { reads: quorum, writes: quorum } }
script:
  - { at: 172ms, client: c1, insert: { tags: 900001 } }
  - { at: 328ms, client: c1, insert: { tags: 900002 } }
  - { at: 562ms, client: c2, read: cart }
  - { at: 564ms, client: c2, insert: { cart: 900003 } }
  - { at: 566ms, client: c1, read: cart }
  - { at: 570ms, client: c1, insert: { tags: 900004 } }
  - { at: 570ms, client: c2, insert: { tags: 900005 } }
  - { at: 549ms, client: c2, read: tags }
  - { at: 549ms, client: c1, insert: { cart: 900002 }, asks: n1 }
  - { at: 84ms, client: c2, insert: { tags: 900006 } }
faults:
  - { at: 595ms, for: 202ms, reorder: { share: 5%, by: 24ms..49ms } }
nemesis: { from: 11ms, havoc: 583ms, kinds: [clock, crash, corrupt, reorder, disk, slow, pause, jam, partition, loss, power-cut, delay], every: { mixture: [{ share: 90%, latency: 142ms }, { share: 10%, latency: 2853ms }] } }
expect: { unavailable-for: "< 300ms" }
