name: untested-is-kept
question: Is a reply ever seen before its post?
about: writes-follow-reads
duration: 12s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
clients:
  - { name: author, workload: { register: { keys: 1, reads: 0% } }, rate: 5/s }
  - { name: fan, count: 500, workload: { register: { keys: 1, reads: 100% } }, rate: 2/s }
expect: { writes-follow-reads: holds }
