name: zookeeper
duration: 3s
cluster: { system: zookeeper, nodes: 3, settings: { check-quorum: true } }
clients: [{ name: c, workload: register, rate: 10/s }]
variants:
  quick: { cluster.settings.election-timeout: 2s..3s }
  on-raft: { cluster.settings.pipelining: true, clients.c.consistency: sync-read }
  raft-timer: { faults: [{ at: 100ms, timeout: { on: n1, timer: ElectionTimeout } }] }
  five: { cluster.nodes: 5 }
