name: liar-names-no-server
duration: 1500ms
cluster: { protocol: zab, settings: { session-timeout: 227ms }, nodes: 3 }
network: { loss: 16% }
clients:
  - { name: c1, workload: { discovery: {  } }, retry: 259ms }
faults:
  - { at: 782ms, byzantine: { on: n1, equivocate: 20% } }
