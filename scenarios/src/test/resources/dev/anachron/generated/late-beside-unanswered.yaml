seed: 4256
duration: 3900ms
cluster: { protocol: transactions, nodes: 2 }
clients:
  - { name: c2, workload: { bank: {  } }, rate: 11/s, arrivals: open }
faults:
  - { at: 699ms, for: 228ms, power-cut: [n1] }
  - { at: 1000ms, pause: [c2] }
