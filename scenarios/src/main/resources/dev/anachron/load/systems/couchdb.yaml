title: Apache CouchDB
as-of: version 3.5, its documentation and source
protocol:
  is: quorum
  source: "Cluster theory: each document has n copies; half of them plus one answer a read or save a write (https://docs.couchdb.org/en/3.5.1/cluster/theory.html)"
settings:
  replicas: { is: 3, source: "Configuring clustering: n = 3" }
  order: { is: read-first, source: "Replication and conflict model: all nodes choose the same winner of conflicting revisions (https://docs.couchdb.org/en/3.5.1/replication/conflicts.html). couch_doc.erl, to_doc_info_path: the longer history wins, but a deleted revision loses to a live one" }
  read-repair: { is: async, source: "fabric_doc_open.erl: a read updates copies that are behind, after the answer if they are merely older" }
  anti-entropy: { is: 1s, source: "ours: copies of a shard are synchronized after each change; here each node compares itself with another one this often" }
  parallel-flush: { is: true, source: "Technical overview, ACID properties: readers never have to wait on writers (https://docs.couchdb.org/en/stable/intro/overview.html)" }
levels:
  "r=1": { reads: one, source: "Cluster theory: r and w can be set for a request" }
  "w=1": { writes: one, source: "Cluster theory, as above" }
  quorum: { reads: quorum, writes: quorum, source: "Cluster theory: half of the copies plus one" }
driver: { is: { routing: spread }, source: "apache/couchdb, rel/haproxy.cfg: a load balancer takes the nodes in turn, and checks their health" }
default: { is: { reads: quorum, writes: quorum }, source: "Cluster theory, as above" }
left-out:
  - { matters-for: { commands: [add, insert, remove, append] }, is: "Concurrent changes of a document overwrite each other here. CouchDB refuses one with 409, or keeps it as a conflict." }
  - { matters-for: { reads: [quorum], failures: [crash, loss] }, is: "A read without its quorum has no answer here. CouchDB returns the best copy that it has found." }
  - "A write there names the revision that it changes, and is refused with 409 if the node has a newer one. Losing revisions are kept and can be read with conflicts=true; here they are lost."
  - "A write that fewer nodes than the quorum have saved is answered with 202, and a read that fewer answer returns the best copy (fabric_doc_open.erl). Here both have no answer, unless they ask for r=1 or w=1."
  - "Replication between clusters and with PouchDB, views, shards."
  - "Batches of writes: each has a flush of its own here, unless the scenario sets group-commit."
