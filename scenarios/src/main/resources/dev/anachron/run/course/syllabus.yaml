# The course that 'anachron site' writes. For a course of your own, copy this file, change it and name it with --syllabus.
# docs/guide/course.md explains each key.
course: Consistency in {lessons}  # {lessons} is their number in the site: "12 lessons"
lessons:
  - scenario: monotonic-reads
    part: Copies are late
    teaches: Writes, reads and replicas.
    steps: monotonic-reads
    exercises:
      - task: The number that c2 sees must never go down.
        change: [clients.c2.routing, clients.c2.guarantee]
        goal: { monotonic-reads: holds }
        hint: It goes down when c2 changes to a replica that is further behind.
        solution: { clients.c2.routing: sticky }
      - task: The same, but c2 goes on asking all replicas in turn.
        change: [clients.c2.guarantee]
        goal: { monotonic-reads: holds }
        hint: A client can demand that a replica has everything that the client has seen. Add a line to c2.
        solution: { clients.c2.guarantee: monotonic-reads }
    questions:
      - ask: You write to the leader and read from a follower at once. What do you see?
        answer: >-
          The new value or the old one. A follower answers from its own copy, which may not have the write
          yet.
        variant: roaming

  - scenario: read-your-writes
    teaches: What a store can promise to one client.
    steps: read-your-writes
    exercises:
      - task: alice must always see her own last change, though n3 hears of it a second late.
        change:
          - clients.alice.consistency
          - clients.alice.routing
          - clients.alice.guarantee
          - clients.alice.when-behind
        goal: { read-your-writes: holds }
        hint: Either her reads go where her writes went, or they say what they must have seen.
        solution: { clients.alice.guarantee: read-your-writes }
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
          behind then passes the read on. Reading from the primary for a minute helps, too, unless replication
          takes longer than that.
        run: profile-reload
        variant: version-another

  - scenario: consistency-levels
    teaches: Eventual, bounded and strong consistency.
    steps: consistency-levels
    exercises:
      - task: c2 must see what it wrote itself, and half of its reads must take less than 2 ms.
        change: [clients.c2.consistency, clients.c2.routing, clients.c2.guarantee, clients.c2.when-behind]
        goal: { read-your-writes: holds, latency.read.p50: "< 2ms" }
        hint: The leader is an ocean away. Which level lets the replica next door answer?
        solution: { clients.c2.consistency: session, clients.c2.routing: sticky, clients.c2.when-behind: leader }
      - task: No answer may be more than 500 ms out of date, and half of the reads must take less than 2 ms.
        change: [clients.c2.consistency, clients.c2.routing, clients.c2.guarantee, clients.c2.when-behind]
        goal: { staleness.max: "<= 500ms", latency.read.p50: "< 2ms" }
        hint: One level has its limit in its name. The cluster's max-staleness sets it.
        solution: { clients.c2.consistency: bounded, clients.c2.routing: sticky, clients.c2.when-behind: leader }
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
    exercises:
      - task: Serve both clients 85 % of the time, also during the partition, and lose no write that was acknowledged.
        change:
          - clients.inside.consistency
          - clients.inside.routing
          - clients.outside.consistency
          - clients.outside.routing
        goal: { availability: "> 0.85", lost-writes: "= 0" }
        hint: Reads can do without a majority, if an old value is good enough. Writes cannot.
        solution:
          clients.inside.consistency: eventual
          clients.inside.routing: sticky
          clients.outside.consistency: eventual
          clients.outside.routing: sticky
    questions:
      - ask: Explain the CAP theorem with an example.
        answer: >-
          While the network is split, clients on the smaller side get an old value or no answer. The level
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
    start: last-write-wins
    exercises:
      - task: Nothing that was put into the cart may be lost, and both sides must be able to go on shopping.
        change:
          - cluster.settings.versions
          - cluster.settings.read-quorum
          - cluster.settings.write-quorum
          - cluster.settings.read-repair
        goal: { lost-items: "= 0", availability: "> 0.9" }
        hint: The store must notice that neither version has seen the other.
        solution: { cluster.settings.versions: dotted }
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
    start: r2
    exercises:
      - task: There are five replicas, and a write waits for three. No read may miss a write that was acknowledged.
        change: [cluster.settings.read-quorum]
        goal: { stale-reads: "= 0" }
        hint: The replicas that a read asks must include one of those three.
        solution: { cluster.settings.read-quorum: 3 }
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
    exercises:
      - task: Lose no write that was acknowledged. The clock of n1 stays as it is.
        change:
          - cluster.settings.order
          - cluster.settings.versions
          - cluster.settings.read-quorum
          - cluster.settings.write-quorum
          - cluster.settings.read-repair
        goal: { lost-writes: "= 0", read-your-writes: holds }
        hint: Versions can be ordered without clocks.
        solution: { cluster.settings.order: read-first, cluster.settings.read-repair: blocking }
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
    exercises:
      - task: >-
          No acknowledged write may be lost when the primary dies, and clients must not wait for more than a second.
        change: [cluster.settings.replication, cluster.settings.acks, cluster.settings.failover-after]
        goal: { lost-writes: "= 0", unavailable-for: "< 1s" }
        hint: How many backups must have a write before the primary answers? All of them is one too many.
        solution: { cluster.settings.replication: semi-sync }
    questions:
      - ask: Is replication the same as consensus?
        answer: >-
          No. A primary that answers before its backups have the write can lose it when it dies. Consensus
          acknowledges only what a majority has.
        variant: async

  - scenario: split-vote
    teaches: Consensus, and Raft's elections.
    steps: split-vote
    exercises:
      - task: Five servers start at the same moment. Let them serve their clients within a second.
        change: [cluster.settings.election-timeout]
        goal: { unavailable-for: "< 1s", election-safety: holds }
        hint: They all wait equally long, so each votes for itself.
        solution: { cluster.settings.election-timeout: 150ms..300ms }
    questions:
      - ask: What does the FLP theorem say?
        answer: >-
          If one process may crash and messages may take any time, no deterministic algorithm can guarantee
          that consensus ends. Random time-outs make an endless tie improbable.
        run: flp
        variant: random

  - scenario: dethroned-leader
    teaches: Raft's log and its reads.
    steps: dethroned-leader
    exercises:
      - task: c1 must never be told an old value.
        change: [cluster.settings.reads, cluster.settings.check-quorum, cluster.settings.election-timeout]
        goal: { stale-reads: "= 0", linearizable: holds }
        hint: The old leader could ask the others whether it still leads.
        solution: { cluster.settings.reads: read-index }
      - task: >-
          Make every read fresh without losing availability: no client may wait for more than a second. You may move
          c1 to the other side of the partition, but the leader stays cut off.
        change:
          - cluster.settings.reads
          - cluster.settings.check-quorum
          - cluster.settings.election-timeout
          - faults.1.partition
        goal: { stale-reads: "= 0", linearizable: holds, unavailable-for: "< 1s" }
        hint: On the smaller side you can have fresh answers or quick ones. On the other side you can have both.
        solution: { cluster.settings.reads: read-index, faults.1.partition: [[leader], [others, c1, c2]] }
    questions:
      - ask: How does Raft work?
        answer: >-
          A majority elects a leader for a term. The leader puts commands into its log, and one of its own term is committed
          when a majority has it. Servers vote only for candidates whose log is not behind theirs, so that
          no leader lacks what was committed.
        run: log-rules
        variant: vote-without-log-check
      - ask: In Paxos, a proposer wants Y, and the acceptors report that they have accepted X. What does it propose?
        answer: >-
          X. A majority may have accepted it, and then it is chosen. Y has to wait for the next place in the log.
        run: paxos-t1-t7
        variant: paxos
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
    exercises:
      - task: c1 stops for 1.1 s while it holds the lock. Its late write must do no harm. The lease stays at 1 s.
        change: [cluster.settings.fencing, cluster.settings.register]
        goal: { mutual-exclusion: holds, lost-updates: "= 0" }
        hint: Each holder gets a greater token than the one before. Who could compare them?
        solution: { cluster.settings.fencing: token }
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
    exercises:
      - task: Sell each ticket once.
        change: [cluster.settings.isolation]
        goal: { cursor-stability: holds }
        hint: Read committed lets two sales read the same number.
        solution: { cluster.settings.isolation: snapshot-isolation }

break-it:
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
    solution:
      - { at: 1s, partition: [[n3], [n1, n2]] }
      - { at: 2s, client: c2, write: { x: 2 }, asks: n1 }
      - { at: 3s, client: c1, read: x, asks: n3 }

  - scenario: monotonic-reads
    title: A read that goes back in time
    task: Any replica answers the reads of c2. Let c2 read a new value, and then an older one.
    hint: One replica must miss a write. The order of the two reads matters.
    set:
      duration: 20s
      network.latency: 10ms
      clients: [{ name: c1 }, { name: c2, consistency: eventual, guarantee: none }]
      script: [{ at: 600ms, client: c1, write: { x: 1 } }]
    from: 1s
    actions: [cut, lose, hold, read, write]
    at-most: 5
    goal: { monotonic-reads: violated }
    settings:
      clients.c1.guarantee: [monotonic-reads]
      clients.c2.guarantee: [read-your-writes, monotonic-reads]
    solution:
      - { at: 1s, partition: [[n3], [n1, n2]] }
      - { at: 2s, client: c1, write: { x: 2 }, asks: n1 }
      - { at: 3s, client: c2, read: x, asks: n1 }
      - { at: 4s, client: c2, read: x, asks: n3 }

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
    solution:
      - { at: 1s, for: 1s, partition: [[n1], [n2, n3]] }
      - { at: 1100ms, client: c1, write: { x: 1 }, asks: n1 }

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
    solution:
      - { at: 100ms, client: c1, acquire: lock }
      - { at: 200ms, for: 2s, partition: [[c1], [lock, storage]] }
      - { at: 300ms, client: c1, locked-write: { x: 1 } }
      - { at: 1300ms, client: c2, acquire: lock }

  - scenario: blocked-coordinator
    title: A blocked two-phase commit
    task: >-
      Bern coordinates a transfer of Anna to Rome. Soon Ben will pay within Rome, which must stay up. Block his payment
      for more than two seconds, and then let it succeed.
    hint: Step from message to message. Once Rome has voted, it must keep its locks until it hears the decision.
    set: { duration: 10s, faults: [] }
    from: 10ms
    actions: [crash, restart]
    at-most: 2
    goal: { latency.write.max: "> 2s" }
    settings:
      cluster.settings.lock-timeout: [100ms]
      cluster.settings.decisions: [replicated]
    solution:
      - { at: 47ms, for: 4s, crash: bern }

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
    need: Would an old value cost money, or let the wrong person in? Then rather no answer than an old one.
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
