duration: 3s
cluster: { system: etcd, nodes: 3 }
network: { latency: 500us }
clients: [{ name: ann }, { name: ben, consistency: serializable }]
faults: [{ at: 1s, disk: { on: n3, slow: 400ms } }]
script:
  - { at: 1100ms, client: ann, asks: n1, write: { x: 1 } }
  - { at: 1200ms, client: ben, asks: n3, read: x }
