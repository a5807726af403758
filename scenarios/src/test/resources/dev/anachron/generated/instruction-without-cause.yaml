seed: 1334
duration: 4400ms
cluster: { protocol: primary-backup, nodes: 6, shards: 2, routers: [r1], handler-time: { uniform: 1315us..6ms } }
clients:
  - { name: c1, workload: { text: {  } }, think: 44ms }
  - { name: c2, workload: { text: {  } } }
  - { name: c3, workload: { text: {  } }, rate: 8/s }
faults:
  - { at: 112ms, membership: { remove: n3 } }
