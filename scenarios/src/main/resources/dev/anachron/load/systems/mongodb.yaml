title: MongoDB replica set
as-of: version 7.0, its manual
protocol:
  is: raft
  source: "src/mongo/db/repl/README.md, on protocol version 1: a primary elected by a majority, terms, an oplog; derived from Raft (https://www.mongodb.com/docs/manual/reference/replica-set-protocol-versions/)"
settings:
  reads: { is: log, source: "the same README: for a linearizable read, the primary writes a no-op and waits until a majority has it" }
  election-timeout: { is: 10s..11500ms, source: "Manual, Replica set configuration: settings.electionTimeoutMillis is 10000. The server adds up to 15 per cent at random (replElectionTimeoutOffsetLimitFraction)" }
  heartbeat: { is: 100ms, source: "ours: secondaries fetch the oplog continuously, whereas here only a heartbeat repeats a lost entry. MongoDB's own come every 2 s, so without any writes its election can begin that much sooner" }
  pre-vote: { is: true, source: "src/mongo/db/repl/README.md, Elections: a dry run comes before the term is raised" }
  check-quorum: { is: true, source: "Manual, Replica set elections: a primary that sees no majority steps down" }
  group-commit: { is: true, source: "WiredTiger, its storage engine, Commit-level durability: the flushes of threads that commit concurrently are grouped" }
  preferred-starts: { is: true, source: "ours: a running service has a leader" }
  step-down-after: { is: 10s, source: "Manual, Replica set configuration: electionTimeoutMillis. Measured with 7.0 and 8.3 (eight trials): a cut-off primary steps down after 10.1 to 10.4 s" }
  tell-commit: { is: true, source: "src/mongo/db/repl/README.md, Commit point propagation: secondaries learn of commits with the oplog" }
  read-after-contact: { is: true, source: "ours: a restarted member has its data on its disk, and never answers from an empty store" }
  execute-at-once: { is: true, source: "Manual, Read isolation, consistency, and recency: with read concern local, clients see a write before it is acknowledged, and it may be rolled back" }
levels:
  local:
    reads: leader
    source: "Manual, Read concern local: the instance's data, without a guarantee that a majority has it; read preference primary is the default"
  available:
    reads: leader
    source: "Manual, Read concern available: as local where nothing is sharded"
  majority:
    reads: committed
    source: "Manual, Read concern majority: what the instance knows a majority to have acknowledged; it may be out of date"
  nearest:
    reads: eventual
    source: "Manual, Read preference nearest: a member by its distance, primary or not; with the default read concern, local"
  linearizable:
    reads: strong
    source: "Manual, Read concern linearizable: all that was acknowledged by a majority before the read began"
  "w:1": { writes: eventual, source: "Manual, Write concern: the primary has it, and it can be rolled back" }
  "w:majority": { writes: strong, source: "Manual, Write concern: a majority has it; the implicit default since 5.0" }
driver: { is: { routing: spread }, source: "Manual, Server selection algorithm: with read preference nearest, a random member among the available ones within 15 ms of the fastest (https://www.mongodb.com/docs/manual/core/read-preference-mechanics)" }
default: { is: { reads: local, writes: "w:majority" }, source: "Manual, Default MongoDB read concerns/write concerns" }
isolation:
  snapshot: { is: { isolation: snapshot-isolation }, source: "Manual, Transactions and read concern: a snapshot that is the same in all shards (https://www.mongodb.com/docs/manual/core/transactions/)" }
  majority: { is: { isolation: snapshot-isolation, bugs: [own-snapshots] }, source: "the same: no guarantee that the data is from the same snapshot in all shards" }
  local: { is: { isolation: snapshot-isolation, bugs: [own-snapshots] }, source: "the same, and the default; on a replica set a transaction may still read from one snapshot (Manual, Read concern local)" }
transactions:
  shards: { is: 1, source: "Manual, Replication: a replica set is one group; a sharded cluster has several shards" }
pacelc: { is: PA/EC, source: "Abadi, Consistency tradeoffs in modern distributed database system design, IEEE Computer, 2012" }
refused:
  - { if: { writes: ["w:1"], faults: [crash, power-cut], nodes: [1, 2] }, is: "a member that fails can lose the w:1 writes of its last 100 ms, but here they are on its disk; expected w:majority, or at least 3 nodes", source: "Manual, Write concern and Journaling: without j: true, w:1 is acknowledged from memory, and the journal is flushed every 100 ms (storage.journal.commitIntervalMs)" }
  - { if: { flush-over-ms: [100] }, is: "reads and w:1 writes do not wait for the journal, but here a slow disk would stop them; expected at most 100 ms per flush, or use a pause", source: "Manual, Write concern, Acknowledgment behavior" }
  - { if: { faults: [rolling-restart] }, unless: { rolling-restart.on: [follower, followers, backups] }, is: "a primary that is shut down hands over first, but this fault crashes it; expected 'on: followers', or 'transfer' and then 'crash'", source: "Manual, shutdown: a primary first tries to step down" }
  - { if: { pause-over-ms: [10000], targets: [leader], timeout-over-ms: [10000] }, is: "a request to a frozen member hangs until the driver's monitor gives up, but here it would go to the next primary at once; expected a pause or a 'timeout' of at most 10s, or a crash", source: "mongodb/specifications, Server monitoring: a monitor waits for connectTimeoutMS plus heartbeatFrequencyMS" }
left-out:
  - "Journal settings, and other write concerns than majority with isolation. A client's `guarantee` stands for a causally consistent session."
  - "Reads, replication and `w:1` writes wait for a flush that is under way here, so they can take one flush longer."
