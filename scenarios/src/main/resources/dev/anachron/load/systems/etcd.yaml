title: etcd
as-of: version 3.5, its documentation
protocol:
  is: raft
  source: "Documentation, API guarantees: strict serializability by Raft (https://etcd.io/docs/v3.5/learning/api_guarantees/)"
settings:
  reads: { is: read-index, source: "Documentation, API guarantees: linearizable requests go through a quorum (the leader confirms itself, ReadIndex)" }
  heartbeat: { is: 100ms, source: "Configuration options: --heartbeat-interval '100' (https://etcd.io/docs/v3.5/op-guide/configuration/)" }
  election-timeout: { is: 1000ms..2000ms, source: "Configuration options: --election-timeout '1000'; the library draws from one to two of it" }
  pre-vote: { is: true, source: "Configuration options: --pre-vote 'true'" }
  check-quorum: { is: true, source: "the server's Raft configuration sets CheckQuorum" }
  tell-commit: { is: true, source: "etcd-io/raft, raft.go, stepLeader: bcastAppend follows maybeCommit" }
levels:
  linearizable:
    reads: { level: strong, routing: leader }
    source: "Documentation, API guarantees: the default of range requests"
  serializable:
    reads: { level: eventual, routing: sticky }
    source: "the same: serializable requests are answered by the member at hand and may be stale"
default: { is: { reads: linearizable }, source: "etcdctl get: --consistency is l" }
left-out:
  - "Any member takes a linearizable read or a write there and passes it on; here the client asks the leader itself."
  - "Watches, leases, transactions, learners, compaction."
