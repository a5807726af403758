title: Apache HBase
as-of: version 2, its reference guide and hbase-default.xml
protocol:
  is: primary-backup
  source: "Reference guide, Timeline-consistent high available reads: one region server takes all reads and writes of a region; read-only replicas follow it (https://hbase.apache.org/docs/architecture/timeline-consistent-reads)"
settings:
  replication: { is: semi-sync, source: "ours: the write-ahead log is a file in HDFS with several copies, so that another region server can continue it; here a backup must have a change before it is acknowledged" }
  failover-after: { is: 90s..95s, source: "hbase-default.xml: zookeeper.session.timeout is 90000; when the session of a region server ends, its regions are assigned to others" }
  fencing: { is: lease, source: "ours: a region server without a ZooKeeper session stops itself" }
  backup-ahead: { is: resyncs, source: "ours: replicas serve the primary's files and have none of their own, so they cannot keep what it has lost" }
  group-commit: { is: true, source: "FSHLog: one sync releases all handlers whose edits it covers" }
  parallel-flush: { is: true, source: "MultiVersionConcurrencyControl: readers ignore the entries of writes that are not committed yet" }
levels:
  STRONG:
    reads: strong
    source: "the same page: reads go to the primary; the default"
  TIMELINE:
    reads: eventual
    source: "the same page: a replica may answer, and its answer may be stale; updates keep their order"
driver: { is: { routing: nearest }, source: "hbase.client.primaryCallTimeout.get: after 10 ms a TIMELINE read also asks the replicas, so a near one answers before a distant primary" }
default: { is: { reads: STRONG }, source: "the same page" }
departures:
  - { is: "Every node has a replica of the region here. By default HBase has only the primary (`REGION_REPLICATION` is 1), so TIMELINE reads are not stale." }
left-out:
  - { matters-for: { reads: [TIMELINE] }, is: "A TIMELINE read asks the nearest node here. HBase asks the primary first, and the replicas only after 10 ms." }
  - "There, ZooKeeper and HDFS are separate, and the primary alone serves STRONG reads and writes. Here the nodes stand in for both, so a primary and a failover need a majority of them: with both replicas down nothing is answered, and two nodes cannot fail over."
  - "Regions, HDFS, the master, and the time that it takes to split the log of a lost server."
