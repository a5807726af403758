question: Can a guest see the link before the photo?
duration: 2s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
network: { latency: 2ms, links: { n2->n1: 600ms } }
clients:
  - { name: owner, sees: [n2, n3] }
  - { name: guest, sees: [n1], consistency: { reads: eventual } }
script:
  - { at: 700ms, client: owner, write: { photo: cat }, asks: n2 }
  - { at: 800ms, client: owner, write: { link: here }, asks: n3 }
  - { at: 900ms, client: guest, read: link }
  - { at: 950ms, client: guest, read: photo }
variants:
  ordered: { cluster: { protocol: raft, nodes: 3, settings: { preferred: 2, preferred-starts: true, election-timeout: 3s..4s } } }
