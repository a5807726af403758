# The playground's idle clusters. The page shows the settings that are named here before all others.
name: idle
seed: 1
duration: 30s
base: raft
cluster: { protocol: raft, nodes: 3, settings: { reads: read-index } }
network: { latency: 10ms }
clients: [{ name: c1 }, { name: c2 }]
variants:
  paxos: { cluster: { protocol: paxos, nodes: 3, settings: { proposers: one } } }
  zab: { cluster: { protocol: zab, nodes: 3 } }
  pbft: { cluster: { protocol: pbft, nodes: 4 } }
  primary-backup: { cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } } }
  multi-primary: { cluster: { protocol: multi-primary, nodes: 3, settings: { conflicts: last-write-wins } } }
  quorum: { cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 2, write-quorum: 2, read-repair: none } } }
  gossip: { cluster: { protocol: gossip, nodes: 3, settings: { style: push } } }
  cache: { cluster: { protocol: cache, nodes: 3, settings: { invalidate: false } } }
  lock: { cluster: { protocol: lock, nodes: [lock, storage], settings: { fencing: token } } }
  transactions: { cluster: { protocol: transactions, nodes: 3, settings: { isolation: serializable } } }
  generals: { cluster: { protocol: generals, nodes: 4 } }
  lab-store: { cluster: { protocol: lab-store, nodes: 3, settings: { read-quorum: 1, write-quorum: 2, heartbeat: 200ms, election-timeout: 600ms } } }
  clocks: { cluster: { protocol: clocks, nodes: 3, settings: { clock: lamport } }, clients: [] }
