title: Apache Cassandra
as-of: version 4.1, its documentation and conf/cassandra.yaml
protocol:
  is: quorum
  source: "Architecture, Dynamo: every node coordinates, replicas of a key, tunable consistency (https://cassandra.apache.org/doc/4.1/cassandra/architecture/dynamo.html)"
settings:
  order: { is: clock, source: "Architecture, Dynamo: the last write wins, by a timestamp of the client or the coordinator" }
  ties: { is: value, source: "Cells.resolveRegular: at equal timestamps a tombstone wins, and of two values the one with the greater bytes" }
  updates: { is: merge, source: "Architecture, Dynamo: each element of a collection has its own timestamp. CounterMutation: a node adds to its own shard. Cells.resolveCounter: shards are merged, and a tombstone beats them all" }
  reads-from: { is: fastest, source: "AbstractReadExecutor: a read asks as many replicas as it needs, and one more if they are slow (speculative_retry)" }
  down-after: { is: 20s, source: "FailureDetector: phi_convict_threshold 8 is a silence of 18.4 gossip intervals, of at least 1 s each. ReplicaPlans.assureSufficientLiveReplicas refuses a request before it is sent" }
  deduplicate: { is: false, source: "Java driver 4, manual, Query idempotence: a node may already have applied a request, so the driver repeats only those marked as idempotent" }
  read-repair: { is: blocking, source: "Operating, Read repair: BLOCKING is the default of a table and makes quorum reads monotonic (https://cassandra.apache.org/doc/4.1/cassandra/operating/read_repair.html)" }
  hints: { is: true, source: "cassandra.yaml: hinted_handoff_enabled: true" }
  hint-window: { is: 3h, source: "cassandra.yaml: max_hint_window: 3h. StorageProxy.shouldHint: no hint is stored for a node that has been down for longer, or while an older hint waits for it" }
  hints-expire-with-tombstones: { is: true, source: "Hint.isLive: a hint lasts as long as gc_grace_seconds" }
  handoff: { is: 10s, source: "HintsService.startDispatch: hints are sent every 10 s" }
  replica-timeout: { is: 2s, source: "cassandra.yaml: write_request_timeout: 2000ms" }
  tombstone-expiry: { is: 240h, source: "CREATE TABLE: gc_grace_seconds is 864000" }
  group-commit: { is: true, source: "cassandra.yaml, commitlog_sync: in group mode, waiting writes share a flush" }
  parallel-flush: { is: true, source: "DataStax documentation, nodetool tpstats: reads and writes are stages, each with its own queue and thread pool" }
  separate-read: { is: true, source: "cassandra.yaml, paxos_variant: the default v1 takes four round trips for a write and three for a read. StorageProxy: a refused round pauses for up to 100 ms, until cas_contention_timeout, 1 s. Ours: that bound doubles, only a request that has not bid by then fails, a coordinator runs one round per key at a time, and reads do not hold up each other, as in v2 (Paxos.cas)" }
nodes-have:
  disk: { is: { sync: 10s, buffer: 100ms }, source: "cassandra.yaml: commitlog_sync: periodic, every 10 s. AbstractCommitLogService and CommitLogSegmentReader: the log gets a marker every 100 ms, and a restarted process replays it only up to the last one" }
options:
  commitlog_sync:
    periodic: { is: { }, source: "cassandra.yaml: the default, with which no write waits for the disk" }
    batch: { is: { disk: { sync: always } }, source: "the same: each write waits until the commit log is flushed" }
levels:
  ONE: { reads: one, writes: one, source: "Architecture, Dynamo, tunable consistency: only a single replica must respond" }
  TWO: { reads: two, writes: two, source: "the same: two replicas must respond" }
  THREE: { reads: three, writes: three, source: "the same: three replicas must respond" }
  QUORUM: { reads: quorum, writes: quorum, source: "the same: a majority (n/2 + 1) of the replicas must respond" }
  ALL: { reads: all, writes: all, source: "the same: all of the replicas must respond" }
  LOCAL_ONE: { reads: local-one, writes: local-one, source: "the same: a single replica of the coordinator's data centre; reads go to no other" }
  LOCAL_QUORUM: { reads: local-quorum, writes: local-quorum, source: "the same: a majority of the replicas in the local data centre" }
  EACH_QUORUM: { reads: each-quorum, writes: each-quorum, source: "the same: a majority in each data centre; for reads since 3.0 (CASSANDRA-9602)" }
  SERIAL: { reads: serial, writes: quorum, source: "Architecture, Guarantees: lightweight transactions use Paxos, which makes conditional writes and these reads linearizable" }
driver: { is: { routing: spread, other-regions: false, speculates: false, timeout: 2s, timestamps: client }, source: "Java driver 4, manual, Load balancing, Retries and Speculative execution: a query goes to a random replica of the local data centre that is up. By default it goes to a second node only after UNAVAILABLE (https://apache.github.io/cassandra-java-driver/4.19.0/core/load_balancing). reference.conf: basic.request.timeout is 2 seconds. Manual, Query timestamps: by default the client stamps each write, except in lightweight transactions" }
default: { is: { reads: ONE, writes: ONE }, source: "cqlsh: CONSISTENCY is ONE unless it is set; drivers have their own" }
pacelc: { is: PA/EL, source: "Abadi, Consistency tradeoffs in modern distributed database system design, IEEE Computer, 2012" }
refused:
  - { if: { flush-over-sync: [0.5] }, is: "a disk that hangs for half of the time between two flushes, by default 5 s, stops writes, and here it never would; expected a shorter fault, a pause, or the setting 'commitlog_sync: batch' with a fault of all disks", source: "PeriodicCommitLogService.maybeWaitForSync: a write waits once the last flush is 1.5 periods old" }
  - { if: { flush-over-ms: [100], healthy-disks-over: [0], commitlog_sync: [batch], writes: [ONE, TWO, LOCAL_ONE, LOCAL_QUORUM] }, is: "a coordinator waits for its own disk here, while at this level a few healthy replicas are enough for Cassandra's; expected at most 100 ms per flush, all disks, or a pause", source: "Architecture, Dynamo, tunable consistency: a write goes to all replicas, and the level only says how many must respond" }
  - { if: { flush-over-ms: [100], healthy-disks-over: [0.5], commitlog_sync: [batch], writes: [QUORUM, EACH_QUORUM, SERIAL] }, is: "a coordinator waits for its own disk here, while Cassandra's needs only enough other replicas; expected at most 100 ms per flush, a majority of the disks, or a pause", source: "Architecture, Dynamo, tunable consistency: a write goes to all replicas, and the level only says how many must respond" }
  - { if: { add: [SERIAL] }, is: "Cassandra rejects a change of a counter at SERIAL; expected another level for writes, such as QUORUM", source: "ConsistencyLevel.validateCounterForWrite: it throws for SERIAL and LOCAL_SERIAL" }
left-out:
  - { levels: [ANY, LOCAL_SERIAL], is: "The levels ANY and LOCAL_SERIAL." }
  - "Repair is an operator's task; the setting anti-entropy stands for it. Racks and virtual nodes. Every node is a replica, unless the scenario sets replicas or replicas-per-region."
  - "With `commitlog_sync: batch`, a coordinator flushes a write here before it sends it on, so a write can take one flush longer."
