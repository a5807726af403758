duration: 2s
cluster: { protocol: quorum, nodes: 2, handler-time: 20ms, settings: { read-quorum: 1, write-quorum: 1 } }
network: { latency: 1ms, links: { n1-n2: 5ms } }
clients: [{ name: ann }, { name: ben }, { name: cem }, { name: dan }, { name: eva }]
script:
  - { at: 995ms, client: cem, asks: n2, read: y }
  - { at: 996ms, client: dan, asks: n2, read: z }
  - { at: 1s, client: ann, asks: n1, write: { x: 1 } }
  - { at: 1023ms, client: ben, asks: n2, read: x }
  - { at: 1024ms, client: eva, asks: n2, read: z }
