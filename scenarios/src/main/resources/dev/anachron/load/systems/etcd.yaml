title: etcd
as-of: version 3.5, its documentation
protocol:
  is: raft
  source: "Documentation, API guarantees: strict serializability by Raft (https://etcd.io/docs/v3.5/learning/api_guarantees/)"
settings:
  reads: { is: read-index, source: "Documentation, API guarantees: linearizable requests go through Raft. In server/etcdserver, reads use ReadIndex: the leader confirms itself with a quorum" }
  heartbeat: { is: 100ms, source: "Configuration options: --heartbeat-interval '100' (https://etcd.io/docs/v3.5/op-guide/configuration/)" }
  election-timeout: { is: 1000ms..2000ms, source: "Configuration options: --election-timeout '1000'; the library draws from one to two of it" }
  pre-vote: { is: true, source: "Configuration options: --pre-vote 'true'" }
  check-quorum: { is: true, source: "the server's Raft configuration sets CheckQuorum" }
  check-quorum-every: { is: shortest, source: "etcd-io/raft, raft.go, tickHeartbeat: MsgCheckQuorum follows electionTimeout, not the randomized one" }
  tell-commit: { is: true, source: "etcd-io/raft, raft.go, stepLeader: bcastAppend follows maybeCommit" }
  group-commit: { is: true, source: "Documentation, Performance: etcd batches multiple requests together and submits them to Raft (https://etcd.io/docs/v3.6/op-guide/performance/)" }
  parallel-flush: { is: true, source: "etcdserver/raft.go: the leader can write to its disk in parallel with replicating to the followers. Serializable reads do not go through Raft" }
  preferred-starts: { is: true, source: "ours: a running service has a leader" }
  read-after-contact: { is: true, source: "Measured with etcd 3.4.23 (six restarts, 180 answers): a restarted member gives no empty answer, and does not answer while it is alone" }
  forward: { is: propose, source: "etcd-io/raft, raft.go, stepFollower: proposals and requests for a read index go to the leader. server/etcdserver/v3_server.go: the member answers when it has applied them. node.go, run: a member without a leader lets proposals wait" }
  deduplicate: { is: false, source: "etcd-io/etcd, client/v3/retry.go: repeating a write would break its at-most-once semantics" }
  vote-at-once: { is: true, source: "Documentation, Runtime reconfiguration: a member that is added counts for the quorum even if nobody can reach it (https://etcd.io/docs/v3.5/op-guide/runtime-configuration/)" }
  strict-reconfig-check: { is: true, source: "server/etcdserver/server.go, mayAddMember and mayRemoveMember: on by default; an addition needs a connection to every member, and a removal an active majority of the rest" }
levels:
  linearizable:
    reads: strong
    source: "Documentation, API guarantees: the default of range requests"
  serializable:
    reads: eventual
    source: "the same: serializable requests are answered by the member at hand and may be stale"
driver: { is: { routing: in-turn, repeats: reads, speculates: false }, source: "Documentation, etcd client design, Balancer Limitation: round robin over the endpoints, without a list of healthy ones (https://etcd.io/docs/v3.5/learning/design-client/). That these are the members of the client's region is ours. etcd-io/etcd, client/v3/retry_interceptor.go: only an error repeats a request. client/v3/retry.go, isSafeRetryMutableRPC: a write is retried only if no connection was established" }
default: { is: { reads: linearizable }, source: "etcdctl get: --consistency is l" }
measured:
  against: etcd 3.4.23 with jetcd
  method: "`anachron run docs/real/etcd-dethroned.yaml --on real --runs 5` on two shared cores, and the same with a crash in place of the partition."
  figures:
    - ["leader cut off: failover", "1.20 s (0.92 to 1.74)", "1.23 s (0.92 to 1.74)", "3 %"]
    - ["leader killed: failover", "1.06 s (0.96 to 1.58)", "1.23 s (0.92 to 1.74)", "16 %"]
    - ["leader cut off: stale serializable reads", "41 % (38 to 49)", "46.7 % (38 to 58)", "14 %"]
    - ["lost writes, and stale linearizable reads", "none", "none", "none"]
left-out:
  - "Watches, leases, transactions, compaction."
