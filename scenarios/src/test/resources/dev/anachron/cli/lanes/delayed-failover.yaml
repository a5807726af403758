name: delayed-failover
duration: 4s
cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
clients: [ { name: shop } ]
script:
  - { at: 1s, client: shop, write: { order: paid } }
faults:
  - { at: 990ms, for: 200ms, delay: { by: 900ms, from: n1, to: [n2, n3] } }
  - { at: 1050ms, crash: n1 }
expect: { durability: violated }
