title: Amazon DynamoDB
as-of: developer guide of 2025, and Elhemali and others, USENIX ATC 2022
protocol:
  is: raft
  source: "Elhemali and others, Amazon DynamoDB (ATC 2022), section 3: the replicas of a partition are a Multi-Paxos group with a leader; a write is done when a quorum has its log record. This is not the design of Dynamo (2007)"
settings:
  reads: { is: lease, source: "the same, section 3: only the leader serves strongly consistent reads, under a lease that it renews; a new leader waits until the old lease has expired" }
levels:
  eventual:
    reads: { level: eventual, routing: sticky }
    source: "Developer guide, Read consistency: the default; the answer may lack a recent write (https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/HowItWorks.ReadConsistency.html)"
  strong:
    reads: { level: strong, routing: leader }
    source: "the same: ConsistentRead=true returns the effects of all earlier successful writes"
default: { is: { reads: eventual }, source: "the same: eventually consistent is the default of all reads" }
pacelc: { is: PA/EL, source: "Wikipedia, PACELC theorem, in an earlier revision, for DynamoDB and Cosmos DB" }
left-out:
  - "How long leases and elections take is not published: Raft's settings stand in for them."
  - "Global tables: here all replicas are one group, as in one region. Transactions, secondary indexes, request routers, throttling, splitting of partitions."
  - "Batches of writes: each has a flush of its own here, unless the scenario sets group-commit."
