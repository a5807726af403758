question: Can a majority read go back in time after a write that reached one replica?
duration: 5s
cluster: { protocol: quorum, nodes: 3 }
clients:
  - { name: w }
  - { name: r, workload: { register: { reads: 100% } }, routing: roaming, from: 2s }
faults:
  - { at: 900ms, for: 200ms, partition: [[n1, w], [others]] }
script:
  - { at: 100ms, client: w, write: { x: 1 } }
  - { at: 1s, client: w, write: { x: 2 }, asks: n1 }
about: monotonic-reads
variants:
  at-n3: { faults.1.partition: [[n3, w], [others]], script.2.asks: n3 }
  jitter: { network: { latency: { uniform: 1ms..1001us } } }
