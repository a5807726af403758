duration: 2s
cluster: { protocol: gossip, nodes: 2 }
clients: [{ name: ann, sees: n1 }, { name: ben, sees: n2 }]
faults:
  - { at: 1s, crash: n1 }
script:
  - { at: 100ms, client: ann, add: { n: 1 } }
  - { at: 101ms, client: ben, add: { n: 2 } }
variants:
  cut-off: { faults: [{ at: 0s, partition: [[n1], [n2]] }, { at: 1s, crash: n1 }] }
