question: Are R=2 and W=1 enough for three replicas?
duration: 5s
cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 2, write-quorum: 1 } }
clients:
  - { name: w }
  - { name: r, workload: { register: { reads: 100% } }, routing: roaming, from: 2s }
faults:
  - { at: 900ms, for: 200ms, partition: [[n1], [others]] }
script:
  - { at: 1s, client: w, write: { x: 1 }, asks: n1 }
variants:
  at-n3: { faults.1.partition: [[n3], [others]], script.1.asks: n3 }
  jitter: { network: { latency: { uniform: 1ms..1001us } } }
