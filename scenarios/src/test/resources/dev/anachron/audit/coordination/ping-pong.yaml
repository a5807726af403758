name: ping-pong
duration: 1s
cluster: { protocol: careless, nodes: 2 }
network: { latency: 1us, clients: 1ms }
clients:
  - { name: c1 }
script:
  - { at: 100ms, client: c1, delete: x }
expect: { no-storms: holds }
