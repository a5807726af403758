# Right: with a lease, n1 refuses ann's read, which is not "no answer".
question: Does a cut-off primary answer with an old value?
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async, failover-after: 300ms, fencing: none } }
network: { latency: 3ms }
clients: [{ name: ann, sees: [n1] }, { name: ben, sees: [n2, n3] }]
script:
  - { at: 200ms, client: ann, write: { door: shut } }
  - { at: 1500ms, client: ben, write: { door: open } }
  - { at: 2500ms, client: ann, read: door }
faults:
  - { at: 500ms, partition: [[n1], [n2, n3]] }
about: stale-reads
expect: { linearizable: violated }
variants:
  lease: { cluster.settings.fencing: lease, expect: { linearizable: holds } }
