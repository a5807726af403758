seed: 890
duration: 1500ms
cluster:
  protocol: gossip
  nodes: 5
  settings: { partners: 1 }
network: { latency: 1ms }
clients:
  - { name: c1, workload: text, rate: 25/s, arrivals: open }
  - { name: c2, workload: text, rate: 8/s }
