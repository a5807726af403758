# The profile with which scenarios of format 1 ran ZooKeeper if they named parts of Raft, such as its messages.
protocol: { is: raft }
settings:
  election-timeout: { is: 10s..15s }
  heartbeat: { is: 100ms }
  check-quorum: { is: true }
  session-wait: { is: 1s }
levels:
  read: { reads: { level: session, routing: sticky } }
  sync-read: { reads: { level: leader, routing: leader } }
default: { is: { reads: read } }

# The names that show which protocol a stored scenario meant. Do not add the names of later formats.
only-in-raft:
  cluster-keys: [logs]
  settings: [election-timeout, separate-heartbeats, commit-timeout, pre-vote, check-quorum,
    step-down-after, check-quorum-every, tell-commit, late-commits, snapshot-every, members,
    learners, witnesses, arbiters, membership-change, vote-at-once, strict-reconfig-check, forward,
    preferred, preferred-starts, leaseholder, entries-per-message, pipelining, reads, lease-clock,
    lease, clock-drift-bound, read-batch, lease-check, max-staleness, closed-lag, session-wait,
    read-after-contact, read-uncommitted, execute-at-once, failover-wait, commit-wait]
  bugs: [commit-old-term, vote-without-log-check, forget-vote, forget-vote-on-hearing-leader,
    count-repeated-votes, count-stale-votes, half-is-a-majority, reset-timer-on-any-request,
    ignore-old-pre-votes, keep-term-on-pre-vote-refusal, refuse-pre-vote-while-leader-is-known,
    pre-vote-restarts-timer, commit-unverified, skip-consistency-check, truncate-always,
    accept-stale-term, read-before-own-commit, acknowledge-stale-round, acknowledge-any-round,
    lease-from-answer, install-old-snapshot, keep-conflicting-log, discard-newer-entries,
    snapshot-without-sessions, purged-is-conflict, snapshot-without-members,
    change-before-own-commit, add-before-caught-up, skip-joint-consensus, check-quorum-by-ticks,
    transfer-keeps-lease, lag-estimate, token-without-epoch, no-sessions]
  messages: [RequestVote, VoteReply, PreVote, PreVoteReply, AppendEntries, AppendReply, Heartbeat,
    HeartbeatReply, InstallSnapshot, TimeoutNow, ReadKey, AskCopy, TellCopy]
  timers: [ElectionTimeout, SendHeartbeat, CheckQuorum, GiveUpTransfer, StopWaiting, TimeIsPast,
    AnswerReads]
# A scenario on ZAB could name a timer of Raft, which had no effect. These names keep it on ZAB.
only-in-zab:
  settings: [sync-limit, connections, finalize-wait, epoch-size, session-timeout, tick]
  bugs: [diff-without-trunc, no-discovery, ignore-own-vote, elect-without-quorum, counter-goes-on,
    acks-without-self, new-leader-ends-sessions, server-behind-takes-over]
  messages: [Notification, CurrentEpoch, NewEpoch, AckEpoch, NewLeader, Propose, Ack, Commit, Ping,
    Sync, Synced, HeardOf]
