title: Apache Cassandra
as-of: version 4.1, its documentation and conf/cassandra.yaml
protocol:
  is: quorum
  source: "Architecture, Dynamo: every node coordinates, replicas of a key, tunable consistency (https://cassandra.apache.org/doc/4.1/cassandra/architecture/dynamo.html)"
settings:
  order: { is: clock, source: "Architecture, Dynamo: data versioning by mutation timestamps, the last write wins" }
  read-repair: { is: blocking, source: "Operating, Read repair: BLOCKING is the default of a table and makes quorum reads monotonic (https://cassandra.apache.org/doc/4.1/cassandra/operating/read_repair.html)" }
  hints: { is: true, source: "cassandra.yaml: hinted_handoff_enabled: true" }
  hint-window: { is: 3h, source: "cassandra.yaml: max_hint_window: 3h, and hint_window_persistent_enabled: no hint is stored for a node while one that is older than the window waits for it; those that wait are not discarded" }
  handoff: { is: 10s, source: "HintsService.startDispatch: hints are sent every 10 s" }
  replica-timeout: { is: 2s, source: "cassandra.yaml: write_request_timeout: 2000ms" }
  tombstone-expiry: { is: 240h, source: "CREATE TABLE: gc_grace_seconds is 864000" }
  group-commit: { is: true, source: "cassandra.yaml, commitlog_sync: in group mode, waiting writes share a flush" }
  parallel-flush: { is: true, source: "DataStax documentation, nodetool tpstats: reads and writes are stages, each with its own queue and thread pool" }
  separate-read: { is: true, source: "cassandra.yaml, paxos_variant: the default v1 takes four round trips for a write and three for a read" }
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
driver: { is: { routing: spread }, source: "Java driver 4, manual, Load balancing and Retries: each query goes to a random replica of the local data centre that is up, and a write that is not idempotent is not repeated (https://apache.github.io/cassandra-java-driver/4.19.0/core/load_balancing)" }
default: { is: { reads: ONE, writes: ONE }, source: "cqlsh: CONSISTENCY is ONE unless it is set; drivers have their own" }
pacelc: { is: PA/EL, source: "Abadi, Consistency tradeoffs in modern distributed database system design, IEEE Computer, 2012" }
departures:
  - { is: "A read asks all replicas that count here. Cassandra asks only as many as it needs, the fastest first, and another if they are slow (`speculative_retry`)." }
  - { is: "By default Cassandra flushes every 10 s (`commitlog_sync: periodic`). Here that needs `disk: { sync: 10s }` in `cluster`; without `sync`, a node flushes each write before it answers." }
left-out:
  - { matters-for: { commands: [add, insert, remove, append] }, is: "Counters and collections are plain columns here, which are read and overwritten, so concurrent changes can be lost. Cassandra merges them, like the protocol `gossip`." }
  - { matters-if: timestamps-tie, is: "Of two writes with the same timestamp, the setting 'ties' picks the winner here. In Cassandra a delete wins, and of two values the greater.", source: "FAQ, What happens if two updates are made with the same timestamp: deletes take precedence, then the lexically larger value" }
  - "At a level that is not local, a client asks another region if its own is silent. The Java driver does so only with dc-failover. A client also sends an overdue read to another node, which there needs speculative execution."
  - { levels: [ANY, LOCAL_SERIAL], is: "ANY and LOCAL_SERIAL. A lightweight transaction here is one of cas and put-if-absent; one that is sent again is recognised, which Cassandra does not do. Those of one coordinator compete with each other here, while ScyllaDB queues them." }
  - "A hint is kept after the timeout also for a replica that is known to be down; there is no failure detector, and no node refuses an operation because it knows too few replicas to be up. Cassandra 5.0.9 on loopback began to refuse about 20 s after a node was killed."
  - "Repair with Merkle trees is an operator's task there; here it is the setting anti-entropy, which the profile leaves off. Racks and virtual nodes. Replicas are those of the setting replicas or replicas-per-region; without either every node is one."
  - "A coordinator flushes a write before it sends it to other replicas here, so QUORUM waits for two flushes in sequence."
