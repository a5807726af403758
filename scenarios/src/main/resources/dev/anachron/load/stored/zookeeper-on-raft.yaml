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
