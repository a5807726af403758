name: only-in-a-cache
seed: 4967
duration: 3800ms
cluster: { protocol: cache, settings: { layers: true, ttl: 31ms, fetch-timeout: 39ms }, nodes: 3, disk: { sync: 292ms } }
network: { latency: { fit: ymmr-write-3.35 } }
clients:
  - { name: c1 }
  - { name: c2 }
  - { name: final-n1 }
  - { name: final-n2 }
  - { name: final-n3 }
script:
  - { at: 365ms, client: c2, read: cart, asks: n3 }
  - { at: 385ms, client: c1, insert: { cart: 900001 } }
  - { at: 3300ms, client: final-n1, read: cart }
  - { at: 3300ms, client: final-n2, asks: n2, read: cart }
  - { at: 3300ms, client: final-n3, asks: n3, read: cart }
faults:
  - { at: 493ms, for: 50ms, power-cut: leader }
