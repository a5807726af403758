name: exception
duration: 300ms
cluster: { protocol: careless, nodes: 2, on-exception: crash }
clients:
  - { name: c1 }
script:
  - { at: 100ms, client: c1, write: { x: 1 } }
