title: CockroachDB
as-of: version 24.1, its documentation
protocol:
  is: raft
  source: "Architecture, Replication layer: each range is a Raft group whose leaseholder serves reads and proposes writes (https://www.cockroachlabs.com/docs/stable/architecture/replication-layer)"
settings:
  reads: { is: lease, source: "the same: the leaseholder answers reads without asking a majority" }
  election-timeout: { is: 2s..4s, source: "pkg/base/config.go: 4 ticks of 500 ms, times a random factor of 1 to 2" }
  heartbeat: { is: 200ms, source: "ours: idle ranges publish closed timestamps every 200 ms (kv.closed_timestamp.side_transport_interval)" }
  closed-lag: { is: 3s, source: "Cluster settings: kv.closed_timestamp.target_duration is 3 s. Follower reads: a follower answers only at timestamps that its leaseholder has closed, so that what it returns is seconds old" }
  max-staleness: { is: 10s, source: "Follower reads, bounded staleness: with_max_staleness('10s') is the documentation's example (https://www.cockroachlabs.com/docs/stable/follower-reads)" }
  group-commit: { is: true, source: "Pebble, its storage engine, options.go, WALMinSyncInterval: operations that arrive between two syncs of the log share one" }
  parallel-flush: { is: true, source: "cockroachdb/cockroach, pull request 19229: the leader syncs entries to disk in parallel with its followers" }
  failover-wait: { is: 3s..6s, source: "pkg/base/config.go: a lease lasts 6 s and is renewed every 3 s; another replica takes it only after it has expired" }
  preferred-starts: { is: true, source: "ours: a running service has a leader" }
  pre-vote: { is: true, source: "pkg/kv/kvserver/store.go, newRaftConfig: PreVote is true" }
nodes-have:
  clocks: { is: { all: { uncertainty: 500ms } }, source: "cockroach start: --max-offset is 500 ms. Operational FAQs: a node stops itself if its clock differs from at least half of the others by 80 per cent of that" }
levels:
  strong:
    reads: strong
    source: "Follower reads, read types: a strong read is served by the leaseholder"
  bounded-staleness:
    reads: { level: bounded, when-behind: leader }
    source: "Follower reads: the nearest replica answers with the freshest timestamp that it can serve without asking, also while it is cut off from the leaseholder"
driver: { is: { routing: nearest }, source: "Follower reads topology: clients reach a gateway of their region, which asks the leaseholder, or the nearest replica for a follower read" }
default: { is: { reads: strong }, source: "a SELECT without AS OF SYSTEM TIME" }
isolation:
  SERIALIZABLE: { is: { isolation: serializable, serializable-by: snapshots }, source: "Read Committed transactions: the default isolation level (https://www.cockroachlabs.com/docs/v24.1/read-committed)" }
  READ COMMITTED: { is: { isolation: read-committed }, source: "the same: the other one of the two levels" }
transactions:
  shards: { is: 1, source: "Architecture, Replication layer: each range is a Raft group; here all objects are in one range unless the scenario has several shards" }
departures:
  - { when: { protocol: raft }, unless: { check-quorum: true }, is: "CheckQuorum is off here, and on in CockroachDB: set `check-quorum: true`." }
  - { when: { heartbeat: 200ms }, is: "`heartbeat` is 200 ms here, since it carries closed timestamps. CockroachDB's is 1 s." }
left-out:
  - { matters-if: change-is-repeated, is: "A change that a client repeats is executed only once here. CockroachDB would execute it again, so an addition could count twice.", source: "Common errors, result is ambiguous: the statement may have been committed, so a retry is safe only if it is idempotent" }
  - { matters-for: { failures: [wrong-clocks] }, is: "A node with a wrong clock goes on here. In CockroachDB it stops itself if it is off by more than 400 ms." }
  - { matters-for: { commands: [transaction], failures: [crash, loss] }, is: "With `isolation`, a failover does not wait for the old lease here, so it is faster than in CockroachDB." }
  - "The uncertainty interval, within which a read restarts: here the claimed 500 ms only make a bounded read take its copy for older than it is. With isolation, one node gives all transactions their times, so that they also keep the order of real time, which CockroachDB does not promise for different keys."
  - "Exact-staleness reads at follower_read_timestamp(), 4.2 s ago; global tables; ranges."
  - "With isolation, reads and replication wait for the leader's flush here."
