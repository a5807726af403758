title: Google Cloud Spanner (and what is like it)
as-of: "Corbett and others, Spanner (OSDI 2012), and the documentation of 2025"
protocol:
  is: raft
  source: "Corbett and others, section 2: each tablet is a Paxos group with a long-lived leader; Raft stands in for Paxos"
settings:
  reads: { is: lease, source: "the same, sections 2.1 and 4.1: leaders hold leases, whose intervals are disjoint" }
  election-timeout: { is: 10s..12s, source: "the same, section 2.1: leader leases of 10 seconds by default; the lease here is the least election timeout" }
  clock-drift-bound: { is: 200ppm, source: "the same, section 3: a worst-case drift of 200 us a second is applied" }
  max-staleness: { is: 15s, source: "Documentation, Reads: 15 s is a reasonable staleness for good performance (https://cloud.google.com/spanner/docs/reads)" }
  commit-wait: { is: true, source: "Corbett and others, section 4.1.2: the leader waits until the commit timestamp is past by every clock before anybody sees what was written. Section 4.2.1: the expected wait is at least twice the average uncertainty" }
  preferred-starts: { is: true, source: "ours: a running service has a leader" }
  pre-vote: { is: true, source: "Corbett and others, section 5.2: the loss of a zone without leaders has no effect. Pre-votes keep a returning replica from deposing the leader" }
nodes-have:
  clocks: { is: { all: { uncertainty: 7ms } }, source: "Corbett and others, section 3: the uncertainty is a sawtooth from 1 to 7 ms" }
levels:
  strong:
    reads: strong
    source: "Documentation, Timestamp bounds: strong reads see all that was committed before they began"
  bounded-staleness:
    reads: { level: bounded, when-behind: leader }
    source: "Documentation, Timestamp bounds: the newest timestamp within the bound that a nearby replica can serve"
driver: { is: { routing: nearest }, source: "Java client, TimestampBound: a read with bounded staleness runs at the closest available replica" }
default: { is: { reads: strong }, source: "Documentation, Timestamp bounds: strong is the default" }
isolation:
  serializable: { is: { isolation: serializable, serializable-by: snapshots, timestamps: clocks }, source: "Documentation, Isolation levels: the default, with external consistency, which is strict serializability (https://cloud.google.com/spanner/docs/isolation-levels)" }
  repeatable read: { is: { isolation: snapshot-isolation, timestamps: clocks }, source: "Documentation, TransactionOptions.IsolationLevel: a consistent snapshot, and only conflicts between writes are detected" }
transactions:
  shards: { is: 1, source: "Corbett and others, section 2: a tablet is one Paxos group; transactions over several need several shards here" }
departures:
  - { when: { isolation: serializable, serializable-by: snapshots }, is: "Reads take no locks here, and the commit checks for conflicts (`serializable-by: snapshots`). By default Spanner's read-write transactions lock the data that they read." }
left-out:
  - "The commit wait is for transactions over several groups, whose order by real time it keeps: see isolation, with several shards. One group with a lease is linearizable without it, and here only the price is seen. What happens without it shows the scenario lww-clock-skew. The uncertainty is always 7 ms here, there 4 ms on average, so that a write waits 14 ms and there some 8."
  - "Strong reads at any replica that has caught up, exact staleness, splits."
  - "With isolation, a leader that replicates one commit delays the next statements of its other transactions."
  - "Batches of writes: each has a flush of its own here, unless the scenario sets group-commit."
  - "Reads and replication wait for a node's flush here. The real system was not compared."
