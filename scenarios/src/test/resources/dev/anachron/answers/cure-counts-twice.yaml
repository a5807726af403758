# Reads at the leader end the stale reads, but without sessions a retried addition counts twice.
duration: 3s
about: stale-reads
cluster: { protocol: raft, nodes: 3, settings: { preferred: 1 } }
clients: [{ name: c, consistency: { reads: eventual } }]
faults: [{ at: 900ms, for: 250ms, loss: { share: 100%, from: n1, to: c } }]
script:
  - { at: 1s, client: c, add: { x: 1 } }
  - { at: 2s, client: c, add: { x: 1 } }
  - { at: 2s, client: c, read: x, asks: n3 }
  - { at: 2500ms, client: c, read: x }
variants:
  strong: { clients.c.consistency: strong, cluster.settings.bugs: [no-sessions] }
