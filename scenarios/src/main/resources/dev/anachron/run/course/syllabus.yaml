# The course that 'anachron site' writes. For a course of your own, copy this file, change it and name it with --syllabus.
# docs/guide/course.md explains each key.
course: Consistency in {lessons}  # {lessons} is their number in the site: "12 lessons"
lessons:
  - scenario: monotonic-reads
    part: Copies are late
    teaches: Writes, reads and replicas.
    steps: monotonic-reads
    questions:
      - ask: You write to the leader and read from a follower at once. What do you see?
        answer: >-
          The new value or the old one. A follower answers from its own copy, which may not have the write
          yet.
        variant: roaming

  - scenario: read-your-writes
    teaches: What a store can promise to one client.
    steps: read-your-writes
    questions:
      - ask: What does session consistency guarantee?
        answer: >-
          You see your own writes, and never an older state than you have already seen. Others may still get
          old values.
        run: consistency-levels
        variant: session
      - ask: A user saves a profile, reloads the page and sees the old one. What do you do?
        answer: >-
          Let the answer to the write name its version, and let the next read demand it. A replica that is
          behind says so, and you ask another. Reading from the primary for a minute helps, too, unless replication
          takes longer than that.
        run: profile-reload
        variant: version-another

  - scenario: consistency-levels
    teaches: Eventual, bounded and strong consistency.
    steps: consistency-levels
    questions:
      - ask: What is the difference between strong and eventual consistency?
        answer: >-
          A strong read returns the newest acknowledged value, and waits for it. An eventual read returns
          what the nearest replica has, at once, however old it is.
        variant: eventual
      - ask: How does bounded staleness work?
        answer: >-
          A replica answers only while it can prove that it lacks nothing older than the bound. A count of
          missing entries is no proof: it stays at zero while the replica is cut off.
        run: bounded-staleness
        variant: lag-estimate
      - ask: When is eventual consistency acceptable?
        answer: >-
          When an old value harms no one, as with likes. But an old number must not be a lost one: the store
          has to count every like.
        run: like-counter
        variant: eventual-reads

  - scenario: cap-partition
    part: The network splits
    teaches: Partitions, availability and the CAP theorem.
    steps: cap-partition
    questions:
      - ask: Explain the CAP theorem with an example.
        answer: >-
          While the network is split, clients on the smaller side get an old value or none. The level
          of their reads decides which.
        variant: eventual
      - ask: Why can a store not be strongly consistent and available on both sides of a partition?
        answer: >-
          The smaller side cannot know what the larger one has accepted meanwhile. To be sure, it has to
          wait until the partition ends.
        variant: strong

  - scenario: price-of-distance
    teaches: Latency, where it comes from, and PACELC.
    steps: price-of-distance
    questions:
      - ask: What does PACELC add to CAP?
        answer: >-
          The choice without a partition: a quick answer, or the newest one. Cassandra at level ONE answers from
          the next replica in a few milliseconds, and the answer may be old.
        run: pacelc-card
        variant: cassandra-one
  - scenario: shopping-cart
    teaches: Concurrent writes in a store without a leader.
    steps: shopping-cart
    questions:
      - ask: Can a bank account do without one order of all changes? Can a cart?
        answer: >-
          The account cannot, since paying in is a read and a write. A cart can, if its versions are merged.
        run: use-cases
        variant: quorums

  - scenario: comment-thread
    part: The order of events
    teaches: Causal consistency.
    steps: comment-thread

  - scenario: one-then-zero
    teaches: Linearizability, and the weaker promises below it.
    steps: one-then-zero

  - scenario: quorum-overlap
    part: Enough copies agree
    teaches: Read quorums and write quorums.
    steps: quorum-overlap
    questions:
      - ask: What does R + W > N guarantee?
        answer: >-
          A read asks at least one replica that has the newest acknowledged write, and the newest version
          wins. While a write is under way, one client may still read the new value and a later one the old
          value.
        variant: r3
      - ask: What happens if R + W is not greater than N?
        answer: >-
          A read can ask only replicas that a write has not reached, and misses a write that was
          acknowledged long ago.
        variant: r2
      - ask: Does the majority of the answers decide what a quorum read returns?
        answer: >-
          No. The newest version wins, even if only one of the replicas has it.
        run: majority-vote
        variant: vote
      - ask: What does read repair do?
        answer: >-
          A read that finds replicas with old values sends them the newest one. If it does so before it
          answers, no later read misses that value.
        run: read-repair
        variant: blocking

  - scenario: lww-clock-skew
    teaches: Timestamps and logical clocks.
    steps: lww-clock-skew
    questions:
      - ask: Two clients write the same key at different replicas. Which write wins?
        answer: >-
          If the last write wins, the one with the later time. A clock that is ahead therefore wins over
          newer writes.
        variant: clock-ahead

  - scenario: async-failover
    part: One node leads
    teaches: Acknowledgements, failover and durability.
    steps: async-failover
    questions:
      - ask: Is replication the same as consensus?
        answer: >-
          No. A primary that answers before its backups have the write can lose it when it dies. Consensus
          acknowledges only what a majority has.
        variant: async

  - scenario: split-vote
    teaches: Consensus, and Raft's elections.
    steps: split-vote
    questions:
      - ask: What does the FLP theorem say?
        answer: >-
          If one process may crash and messages may take any time, no deterministic algorithm can guarantee
          that consensus ends. Random timeouts make an endless tie improbable.
        run: flp
        variant: random

  - scenario: dethroned-leader
    teaches: Raft's log and its reads.
    steps: dethroned-leader
    questions:
      - ask: How does Raft work?
        answer: >-
          A majority elects a leader for a term. The leader puts commands into its log, and one of its own term is committed
          when a majority has it. Servers vote only for candidates whose log is not behind theirs, so that
          no leader lacks what was committed.
        run: log-rules
        variant: vote-without-log-check
      - ask: May a leader answer reads from its own state?
        answer: >-
          Only after it has made sure that it still leads. One that was voted out does not know it.
        variant: read-index

  - scenario: raft-log-figure
    teaches: How Raft repairs a log.
    steps: raft-log-figure

  - scenario: gc-pause-lock
    part: One at a time
    teaches: Locks, leases and tokens.
    steps: gc-pause-lock
    questions:
      - ask: When do you need consensus?
        answer: >-
          When something may be decided only once: who leads, who holds a lock, who gets a user name. The
          decision must be a single step, not a look and then a write.
        run: username-registration
        variant: put-if-absent
      - ask: What is a fencing token?
        answer: >-
          A number that grows with each holder of a lock. The storage refuses writes with an older one, so a
          holder that slept through the end of its lease does no harm.
        variant: fencing

  - scenario: lost-update
    teaches: Transactions and isolation levels.
    steps: lost-update

break-it:
  - scenario: monotonic-reads
    title: A read that goes back in time
    task: Let the client c2 read a new value, and then an older one. You may cut links, which is called a partition.
    hint: Cut one replica off, so that it misses a write. Let a second pass after each action.
    set:
      duration: 20s
      network.latency: 10ms
      clients: [{ name: c1, guarantee: none }, { name: c2, consistency: eventual, guarantee: none }]
      script: [{ at: 600ms, client: c1, write: { x: 1 } }]
    from: 1s
    actions: [cut, lose, hold, read, write]
    at-most: 5
    goal: { monotonic-reads: violated }
    settings:
      clients.c1.guarantee: [monotonic-reads]
      clients.c2.guarantee: [read-your-writes, monotonic-reads]
    words:
      goal: A client saw an older value after a newer one.
      clients.c1.guarantee: Each read of c1 names
      clients.c2.guarantee: Each read of c2 names
      none: nothing
      monotonic-reads: the newest write that it has read
      read-your-writes: its own last write
      AppendEntries: copy
    solution:
      - { at: 1s, partition: [[n3], [n1, n2]] }
      - { at: 2s, client: c1, write: { x: 2 }, asks: n1 }
      - { at: 3s, client: c2, read: x, asks: n1 }
      - { at: 4s, client: c2, read: x, asks: n3 }

  - scenario: read-your-writes
    title: A change that seems lost
    task: Any replica answers the reads of ann. Let her miss her own write.
    hint: Cut a follower off before she writes.
    set:
      cluster.settings: { preferred: 1, pre-vote: true }
      duration: 20s
      network.latency: 10ms
      clients: [{ name: ann, sees: [n3, n1, n2], consistency: eventual, routing: roaming, guarantee: none }]
      script: [{ at: 600ms, client: ann, write: { x: 1 }, asks: n1 }]
      faults: []
    from: 1s
    actions: [cut, read, write]
    at-most: 4
    goal: { read-your-writes: violated }
    settings:
      clients.ann.routing: [sticky]
      clients.ann.guarantee: [monotonic-reads, read-your-writes]
    words:
      goal: ann missed her own write.
      clients.ann.routing: Unless you send her elsewhere, ann reads at
      roaming: any replica
      sticky: the same replica, n3
      clients.ann.guarantee: Each of her reads names
      none: nothing
      monotonic-reads: the newest write that she has read
      read-your-writes: her own last write
      AppendEntries: copy
    solution:
      - { at: 1s, partition: [[n3], [n1, n2]] }
      - { at: 2s, client: ann, write: { x: 2 }, asks: n1 }
      - { at: 3s, client: ann, read: x, asks: n3 }

  - scenario: consistency-levels
    title: An answer that is too old
    task: Any replica answers the reads of bob. Let him get a value that is more than 0.5 s out of date.
    hint: Keep a write from one follower, and wait.
    set:
      cluster.settings: { preferred: 1, pre-vote: true, max-staleness: 500ms }
      duration: 20s
      network: { latency: 10ms }
      clients: [{ name: ann }, { name: bob, sees: [n3, n1, n2], consistency: eventual, routing: roaming }]
      script: [{ at: 600ms, client: ann, write: { x: 1 }, asks: n1 }]
      faults: []
    from: 1s
    actions: [cut, read, write]
    at-most: 4
    goal: { staleness.max: "> 500ms" }
    settings:
      clients.bob.consistency: [bounded, session]
      clients.bob.routing: [sticky]
    words:
      goal: A read was more than 0.5 s out of date.
      clients.bob.consistency: bob demands
      eventual: eventual consistency
      bounded: bounded staleness
      session: session consistency
      clients.bob.routing: Unless you send him elsewhere, he reads at
      roaming: any replica
      sticky: the same replica, n3
      AppendEntries: copy
    solution:
      - { at: 1s, partition: [[n3], [n1, n2]] }
      - { at: 2s, client: ann, write: { x: 2 }, asks: n1 }
      - { at: 3s, client: bob, read: x, asks: n3 }

  - scenario: quorum-overlap
    title: A read that misses a write
    task: There are N = 5 replicas, with W = 3 and R = 1. Let a read miss a write that is done.
    hint: A write is done even if two replicas never get it.
    set:
      cluster.settings: { write-quorum: 3, read-quorum: 1, read-repair: none }
      duration: 20s
      network: { latency: 10ms }
      clients: [{ name: ann }, { name: bob }]
      script: [{ at: 600ms, client: ann, write: { x: 1 } }]
    from: 1s
    actions: [cut, read, write]
    at-most: 4
    goal: { stale-reads: "> 0" }
    settings:
      cluster.settings.read-quorum: [2, 3]
    words:
      goal: A read missed a write that was done.
      cluster.settings.read-quorum: The read quorum R
      Put: copy
    solution:
      - { at: 1s, partition: [[n4], [n1, n2, n3]] }
      - { at: 1s, partition: [[n5], [n1, n2, n3]] }
      - { at: 2s, client: ann, write: { x: 2 }, asks: n1 }
      - { at: 3s, client: bob, read: x, asks: n5 }

  - scenario: lww-clock-skew
    title: An older write wins
    task: The clock of n1 is 2 s ahead. Let a read miss a write that is done.
    hint: Write at two different servers, one after the other.
    set:
      cluster.settings.read-quorum: 2
      duration: 20s
      network.latency: 10ms
      clients: [{ name: ann }, { name: bob }]
    from: 1s
    actions: [read, write]
    at-most: 3
    goal: { stale-reads: "> 0" }
    settings:
      cluster.clocks.n1.offset: [200ms]
      cluster.settings.order: [read-first]
      cluster.settings.read-quorum: [3]
    words:
      goal: A read missed a write that was done.
      cluster.clocks.n1.offset: The clock of n1 is ahead by
      2s: 2 s
      200ms: 0.2 s
      cluster.settings.order: Writes are ordered by
      clock: the time of day
      read-first: a logical clock, after asking a majority
      cluster.settings.read-quorum: The read quorum R
      Put: copy
    solution:
      - { at: 1s, client: ann, write: { x: 1 }, asks: n1 }
      - { at: 1100ms, client: bob, write: { x: 2 }, asks: n2 }
      - { at: 2100ms, client: bob, read: x, asks: n2 }

  - scenario: async-failover
    title: A lost write after a failover
    task: This primary acknowledges a write before its backups have it. Let an acknowledged write be lost.
    hint: Keep the write from the backups, until one of them has taken over.
    set:
      duration: 20s
      network.latency: 10ms
      clients: [{ name: c1 }, { name: c2 }]
      faults: []
    from: 1s
    actions: [cut, lose, crash, restart, read, write]
    at-most: 5
    goal: { durability: violated }
    settings:
      cluster.settings.heartbeat: [20ms]
      cluster.settings.replication: [semi-sync, sync]
    words:
      goal: An acknowledged write was lost.
      cluster.settings.heartbeat: The primary contacts its backups every
      50ms: 50 ms
      20ms: 20 ms
      cluster.settings.replication: Before it acknowledges a write, it waits for
      async: no backup
      semi-sync: one backup
      sync: all backups
      Replicate: copy
    solution:
      - { at: 1s, for: 1s, partition: [[n1], [n2, n3]] }
      - { at: 1100ms, client: c1, write: { x: 1 }, asks: n1 }

  - scenario: dethroned-leader
    title: A stale read at a dethroned leader
    task: This Raft leader answers reads from its own copy. Let a client read a value that was already overwritten.
    hint: A leader that is cut off from the other nodes does not learn that they have elected a new one.
    set:
      duration: 20s
      network.latency: 10ms
      clients: [{ name: c1 }, { name: c2 }]
      script: [{ at: 600ms, client: c1, write: { x: 1 } }]
      faults: []
    from: 1s
    actions: [cut, timeout, read, write]
    at-most: 4
    goal: { linearizable: violated }
    settings:
      cluster.settings.election-timeout: [5s..6s]
      cluster.settings.reads: [read-index, lease, log]
      cluster.settings.tell-commit: [true]
    words:
      goal: A client read a value that was already overwritten.
      cluster.settings.election-timeout: A follower begins an election after
      150ms..300ms: 0.15 to 0.3 s of silence
      5s..6s: 5 to 6 s of silence
      cluster.settings.reads: The leader answers a read
      local: at once
      read-index: after a majority confirms that it leads
      lease: while a majority has promised not to vote
      log: after committing the read in its log
      cluster.settings.tell-commit: Followers hear of a commit
      false: with the next copy
      true: at once
      AppendEntries: copy
      RequestVote: vote?
      "VoteReply: yes": "yes"
      "VoteReply: no": "no"
    solution:
      - { at: 1s, partition: [[n3], [n1, n2]] }
      - { at: 2s, client: c2, write: { x: 2 }, asks: n1 }
      - { at: 3s, client: c1, read: x, asks: n3 }

  - scenario: gc-pause-lock
    title: Two holders of a lock
    task: The lock has a lease of 1 s. Let the storage take a write of one client after the other one has got the lock.
    hint: A client checks its lease before it sends a write. It cannot know when the write will arrive.
    set:
      duration: 20s
      network.latency: 10ms
      clients: [{ name: c1, retry: 3s, timeout: 10s }, { name: c2, retry: 3s, timeout: 10s }]
      faults: []
    actions: [lock, write, cut, pause, hold]
    at-most: 7
    goal: { mutual-exclusion: violated }
    settings:
      cluster.settings.lease: [1m]
      cluster.settings.fencing: [token]
      cluster.settings.register: [true]
    words:
      goal: The storage took a write of one client after the other one had got the lock.
      cluster.settings.lease: The lease lasts
      1s: a second
      1m: a minute
      cluster.settings.fencing: The storage refuses
      none: no write
      token: older tokens than it has seen
      cluster.settings.register: It sees a new token
      false: with the first write
      true: before the client gets the lock
    solution:
      - { at: 100ms, client: c1, acquire: lock }
      - { at: 200ms, for: 2s, partition: [[c1], [lock, storage]] }
      - { at: 300ms, client: c1, locked-write: { x: 1 } }
      - { at: 1300ms, client: c2, acquire: lock }

  - scenario: lost-update
    title: A lost update
    task: This database uses "read committed". Let a transaction overwrite a change that it has not seen.
    hint: Both clients must read before either one commits.
    set:
      cluster.settings: { isolation: read-committed }
      duration: 10s
      network.latency: 10ms
      clients: [{ name: ann }, { name: bob }]
      script: [{ at: 600ms, client: ann, transaction: [write x=1] }]
    from: 1s
    actions: [transaction]
    at-most: 2
    goal: { cursor-stability: violated }
    settings:
      network.latency: [1ms]
      cluster.settings.isolation: [snapshot-isolation, serializable]
    words:
      goal: A transaction overwrote a change that it had not seen.
      network.latency: A message takes
      10ms: 10 ms
      1ms: 1 ms
      cluster.settings.isolation: The isolation level
      read-committed: read committed
      snapshot-isolation: snapshot isolation
      serializable: serializable
    solution:
      - { at: 1s, client: ann, transaction: [read x, write x=2] }
      - { at: 1s, client: bob, transaction: [read x, write x=3] }

levels:
  first:
    - monotonic-reads
    - read-your-writes
    - consistency-levels
    - cap-partition
    - shopping-cart
    - quorum-overlap
    - lww-clock-skew
    - async-failover
    - split-vote
    - dethroned-leader
    - gc-pause-lock
    - lost-update
    - two-primaries
    - like-counter
    - use-cases
    - username-registration
    - half-a-cluster
    - lost-delete
    - bank-transfer
    - write-skew
  advanced:
    - broken-promises
    - gap-in-the-log
    - price-of-suspicion
    - view-change-rules
    - half-accepted
    - pbs-replicas
    - pbs-versions
    - pbs
    - ring-change
    - byzantine-raft
    - chaos
    - conflicting-tail
    - figure-eight
    - figure-seven
    - forgotten-members
    - handed-over
    - joint-consensus
    - late-answers
    - old-reign
    - pre-vote-rules
    - silenced-candidates
    - small-election
    - snapshot-rules
    - two-configurations
    - unverified-commit
    - who-counts
    - isolation-rules
    - long-fork
    - read-only-anomaly
    - recovery-rules

choices:
  - data: Account balance, stock, permissions
    need: Would an old value cost money, or let the wrong person in? Then rather no value than an old one.
    level: strong
  - data: User names, seats, locks
    need: May only one person get it? Then look and take in a single step, for a fresh look is not enough.
    level: strong, and a conditional write
  - data: Profile, settings, comments
    need: Do people notice when their own change is missing, but not when someone else's comes late?
    level: session
  - data: Prices, dashboards, presence
    need: Is an old value fine, as long as you can say how old it may be?
    level: bounded staleness
  - data: Likes, views, recommendations
    need: Does an old number harm no one, and a missing answer does?
    level: eventual
