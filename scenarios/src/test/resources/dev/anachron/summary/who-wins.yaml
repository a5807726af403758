question: Which candidate wins?
duration: 3s
cluster: { protocol: raft, nodes: 5, settings: { election-timeout: 600ms..900ms, preferred-starts: true } }
network: { latency: 30ms, links: { n2-n4: 10ms, n3-n5: 10ms } }
faults:
  - { at: 1s, crash: n1 }
  - { at: 1200ms, timeout: n2 }
  - { at: 1225ms, timeout: n3 }
variants:
  together: { faults.3.at: 1200ms }
  earlier: { faults.3.at: 1175ms }
