# Right: the story tells a request that waited about 8 s; no "read-only", no "(writes)". With seed 1, unavailable-for stays 190 ms.
question: Does a long GC pause of one Cassandra node make quorum reads slow?
duration: 30s
cluster: { system: cassandra, nodes: 3 }
clients:
  - { name: journal, workload: { register: { reads: 90% } }, rate: 50/s, arrivals: open, consistency: QUORUM, timeout: 12s, retry: 12s }
faults:
  - { at: 10s, for: 8s, pause: n2 }
