title: Azure Cosmos DB
as-of: "Microsoft, Consistency levels in Azure Cosmos DB, August 2025"
protocol:
  is: primary-backup
  source: "ours: a node stands for a region, and the first is the write region, from which the others have one order of writes (https://learn.microsoft.com/azure/cosmos-db/consistency-levels)"
settings:
  replication: { is: async, source: "Consistency levels: below Strong, the write region commits a write alone. Ours: what it has sent still arrives after its crash, so to lose writes, cut it off shortly before" }
  failover: { is: outside, source: "Reliability: a failover promotes the next region by priority, here the order of the nodes, and marks the old one offline (https://learn.microsoft.com/azure/reliability/reliability-cosmos-db-nosql). Ours: a write region that is only cut off is replaced if the other side has a client that writes, and more regions or all clients" }
  failover-after: { is: 180s, also: election-timeout, source: "Reliability, Expected downtime: per-partition automatic failover takes about 3 minutes, for a write region or a read region (https://learn.microsoft.com/azure/reliability/reliability-cosmos-db). Ours: the account has turned it on. Service-managed failover can take an hour or more. `election-timeout` sets it, too" }
  notice-crashes: { is: true, source: "Dynamic quorum: a read region that does not respond is left out. Ours: at once if it resets its connections" }
  lagging-reads: { is: 25%, source: "Consistency levels: a write needs three of a region's four replicas, and an Eventual read asks any one. A Session read passes over a replica that lacks its token" }
  lagging-by: { is: 10ms, source: "ours: the time within which 99 % of writes reach three replicas (Consistency levels and latency)" }
  max-staleness: { is: 300s, source: "Consistency levels and data durability: with several regions the least bound is 300 s. Ours: the bound by number of versions is set too high to be reached first" }
  deduplicate: { is: false, source: "Handle connection errors: writes are not idempotent (https://learn.microsoft.com/training/modules/configure-azure-cosmos-db-sql-api-sdk/3-handle-connection-errors)" }
  group-commit: { is: true, source: "ours: one flush per write does not limit a region" }
  parallel-flush: { is: true, source: "ours: a region's reads do not wait for its writes" }
options:
  preferred:
    "1": { is: {}, source: "Availability of the SDKs: the primary region is the first of the account's list" }
account:
  Strong:
    replication: { is: sync, source: "Dynamic quorum: a write waits for all regions. With three or more, a minority that does not answer is left out, and serves no reads" }
    local-reads: { is: true, source: "Consistency levels and latency: reads are local, and a write takes two round trips between the farthest regions. azure-cosmos-dotnet-v3, QuorumReader.cs, IsQuorumMet and WaitForReadBarrierAsync: a read waits until the latest write of its item is committed in all regions" }
  BoundedStaleness:
    throttle: { is: true, source: "Bounded staleness: writes are throttled while a region lags by more than the bound" }
    failover-after: { is: 1h, also: election-timeout, source: "Configure per-partition automatic failover: it does not support this level. Reliability: service-managed failover can take an hour or more" }
levels:
  Strong:
    reads: strong
    writes: strong
    source: "Strong: reads return the most recent committed write"
  BoundedStaleness:
    reads: { level: bounded, when-behind: leader }
    writes: strong
    source: "Bounded staleness: a read has the latest data of its region, which is within the bound. For a lost region, the bound limits the age of the writes that are lost. A read that misses one stays stale until its key is written again, so staleness.max can then exceed the bound"
  Session:
    reads: { level: session, when-behind: leader }
    writes: strong
    source: "azure-cosmos-tla, UpdateTokenFromRead: the token comes from reads and writes, and a loss of data ends the session"
  ConsistentPrefix:
    reads: { level: eventual, routing: spread }
    writes: strong
    source: "Consistent prefix: it concerns batches of writes; single documents, as here, are read as with Eventual"
  Eventual:
    reads: { level: eventual, routing: spread }
    writes: strong
    source: "Eventual: a read is served by any of the replicas"
driver: { is: { routing: nearest, repeats: reads, speculates: false }, source: "Availability of the SDKs in multiregional environments: reads go to the first preferred region that works, and a session read that finds it behind goes to the write region (https://learn.microsoft.com/azure/cosmos-db/nosql/troubleshoot-sdk-availability). Handle connection errors: the SDKs do not retry writes. azure-cosmos-dotnet-v3, InitializePartitionLevelFailoverWithDefaultHedging: a read goes to a second region only after a second. Ours: the client then gives it up, and its next reads go there" }
default: { is: { reads: Session, writes: Session }, source: "Session is what new accounts have" }
pacelc: { is: PA/EL, source: "Wikipedia, PACELC theorem, in an earlier revision, for DynamoDB and Cosmos DB" }
refused:
  - { if: { failures: [storage-loss] }, is: "a region is one disk here, while a real one has four replicas; to lose a region, use crash without 'for'", source: "Reliability: the outage of one replica loses no data" }
  - { if: { failures: [wrong-clocks], reads: [BoundedStaleness] }, unless: { nodes: [1] }, is: "BoundedStaleness relies on the regions' clocks here, which Microsoft's promise does not; expected right clocks, or another level", source: "ours: max-staleness uses wall clocks" }
left-out:
  - "Accounts with several write regions, and containers with several physical partitions."
