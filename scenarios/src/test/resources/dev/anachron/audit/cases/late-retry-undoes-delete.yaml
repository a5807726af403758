name: late-retry-undoes-delete
seed: 4863
duration: 2500ms
cluster: { protocol: gossip, nodes: 4 }
network: { latency: { mixture: [{ share: 90%, latency: 3929us }, { share: 10%, latency: 78ms }] } }
clients:
  - { name: c3, retry: 10ms, routing: in-order }
script:
  - { at: 1024ms, client: c3, write: { v: 900001 } }
  - { at: 1339ms, client: c3, write: { u: 900004 }, asks: n1 }
  - { at: 1344ms, client: c3, delete: u }
