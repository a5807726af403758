name: seats-swap
duration: 10s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
clients:
  - { name: writer, workload: { register: { reads: 0% } }, rate: 10/s }
  - { name: reader, workload: { register: { reads: 100% } }, rate: 20/s }
faults: [ { at: 1s, for: 8s, delay: { by: 300ms, from: n1, to: n2 } } ]
about: stale-share
variants: { rare: { clients.reader.rate: 2/s } }
