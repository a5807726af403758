title: Azure Cosmos DB
as-of: "Microsoft, Consistency levels in Azure Cosmos DB, August 2025"
protocol:
  is: raft
  source: "ours: a node stands for a region; the leader is the write region, from which the others have one order of writes (https://learn.microsoft.com/azure/cosmos-db/consistency-levels)"
settings:
  pre-vote: { is: true, source: "ours: a region that comes back does not disturb the write region" }
  max-staleness: { is: 300s, source: "Consistency levels and data durability: with several regions the least bound is 100,000 writes or 300 s (with one region 10 writes or 5 s)" }
levels:
  Strong:
    reads: { level: strong, routing: leader }
    writes: strong
    source: "Strong: reads return the most recent committed write; a write normally waits for all regions. With three or more, it can leave out a minority that is slow or down (dynamic quorum)"
  BoundedStaleness:
    reads: { level: bounded, routing: sticky, when-behind: leader }
    writes: eventual
    source: "Bounded staleness: a write is done with a majority of the write region's replicas, reads lag by K versions or T at most"
  Session:
    reads: { level: session, guarantee: read-your-writes, routing: sticky, when-behind: another }
    writes: eventual
    source: "Session: the client's token comes from its own writes, and a replica that lacks them is passed over; reads of a client that has not written are eventually consistent"
  ConsistentPrefix:
    reads: { level: eventual, routing: roaming }
    writes: eventual
    source: "Consistent prefix: for transactions that write several documents; single documents, as here, are eventually consistent"
  Eventual:
    reads: { level: eventual, routing: roaming }
    writes: eventual
    source: "Eventual: a read is served by any of the replicas"
default: { is: { reads: Session, writes: Session }, source: "Session is what new accounts have" }
pacelc: { is: PA/EL, source: "Wikipedia, PACELC theorem, in an earlier revision, for DynamoDB and Cosmos DB" }
left-out:
  - "The four replicas within a region, of which three must have a write and one or two are asked by a read: here the region is one node, and what it alone acknowledged is lost with the region (as with the RPO of the levels below Strong)."
  - "Strong reads there are local, since a write normally waits for all regions. Here a write waits only for a majority, and the leader answers the reads and confirms itself."
  - "When the bound is exceeded Cosmos DB throttles writes; here the replica says no and the leader is asked. The bound by number of versions, several write regions, partitions and their tokens."
  - "Batches of writes: each has a flush of its own here, unless the scenario sets group-commit."
