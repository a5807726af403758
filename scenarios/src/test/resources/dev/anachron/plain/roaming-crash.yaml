question: Does N=3, R=W=2 survive one crash?
duration: 5s
cluster: { protocol: quorum, nodes: 3 }
clients:
  - { name: c, count: 3, workload: register, rate: 20/s, routing: roaming }
faults:
  - { at: 1s, crash: n2 }
variants:
  spread: { clients.c.routing: spread }
