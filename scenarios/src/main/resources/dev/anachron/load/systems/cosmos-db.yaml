title: Azure Cosmos DB
as-of: "Microsoft, Consistency levels in Azure Cosmos DB, August 2025"
protocol:
  is: raft
  source: "ours: a node stands for a region; the leader is the write region, from which the others have one order of writes (https://learn.microsoft.com/azure/cosmos-db/consistency-levels)"
settings:
  pre-vote: { is: true, source: "ours: a region that comes back does not disturb the write region" }
  max-staleness: { is: 300s, source: "Consistency levels and data durability: with several regions the least bound is 100,000 writes or 300 s (with one region 10 writes or 5 s)" }
  preferred: { is: 1, source: "Availability of the SDKs: the primary region is the first of the account's list" }
  preferred-starts: { is: true, source: "ours: an account has its write region from the start" }
  read-after-contact: { is: true, source: "ours: a region that restarts has its data on its disks, and never answers from an empty store" }
  election-timeout: { is: 1s..2s, source: "ours: longer than any round trip between regions" }
  read-uncommitted: { is: true, source: "Consistency levels: below Strong, a write is committed by the write region alone, whose reads then see it" }
levels:
  Strong:
    reads: strong
    writes: strong
    source: "Strong: reads return the most recent committed write; a write normally waits for all regions. With three or more, it can leave out a minority that is slow or down (dynamic quorum)"
  BoundedStaleness:
    reads: { level: bounded, when-behind: leader }
    writes: eventual
    source: "Bounded staleness: a write is done with a majority of the write region's replicas, reads lag by K versions or T at most"
  Session:
    reads: { level: session, guarantee: read-your-writes, when-behind: leader }
    writes: eventual
    source: "Session: the client's token comes from its own writes, and a replica that lacks them is passed over; reads of a client that has not written are eventually consistent"
  ConsistentPrefix:
    reads: { level: eventual, routing: spread }
    writes: eventual
    source: "Consistent prefix: for transactions that write several documents; single documents, as here, are eventually consistent"
  Eventual:
    reads: { level: eventual, routing: spread }
    writes: eventual
    source: "Eventual: a read is served by any of the replicas"
driver: { is: { routing: nearest }, source: "Availability of the SDKs in multiregional environments: reads go to the first preferred region that works, and a session read that finds it behind goes to the write region (https://learn.microsoft.com/azure/cosmos-db/nosql/troubleshoot-sdk-availability)" }
default: { is: { reads: Session, writes: Session }, source: "Session is what new accounts have" }
pacelc: { is: PA/EL, source: "Wikipedia, PACELC theorem, in an earlier revision, for DynamoDB and Cosmos DB" }
left-out:
  - { matters-if: change-is-repeated, is: "A change that a client repeats is executed only once here. Cosmos DB would execute it again, so an addition could count twice.", source: "Microsoft Learn, Handle connection errors: the SDKs do not retry writes, since they are not idempotent (https://learn.microsoft.com/training/modules/configure-azure-cosmos-db-sql-api-sdk/3-handle-connection-errors)" }
  - { matters-for: { failures: [crash, loss] }, is: "The write region fails over by Raft's election here, unlike in Cosmos DB: it needs a majority of the regions, and one that is cut off goes on taking writes." }
  - { matters-for: { reads: [Strong] }, is: "Strong reads go to the write region here, and writes wait for a majority of the regions. In Cosmos DB they are local, and writes normally wait for all regions." }
  - { matters-for: { commands: [add, insert, remove, append, delete, cas, put-if-absent], writes: [BoundedStaleness, Session, ConsistentPrefix, Eventual] }, is: "Only a plain write is acknowledged by the write region alone here. Other changes wait for a majority of the regions, which they do not in Cosmos DB." }
  - "The four replicas within a region, of which three must have a write and one or two are asked by a read: here the region is one node, and what it alone acknowledged is lost with the region (as with the RPO of the levels below Strong)."
  - "When the bound is exceeded Cosmos DB throttles writes; here the replica says no and the leader is asked. The bound by number of versions, several write regions, partitions and their tokens."
  - "Batches of writes: each has a flush of its own here, unless the scenario sets group-commit."
  - "Reads and replication wait for a node's flush here, unless the scenario sets parallel-flush. The real system was not compared."
