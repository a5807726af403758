name: total-wrong-in-every-audit
duration: 1s
cluster: { protocol: transactions, nodes: 1, settings: { isolation: read-committed, initially: 100 } }
clients: [ {name: a}, {name: b}, {name: z} ]
script:
  - { at: 10ms, client: a, transaction: [read x, read y, wait 5ms, write x=x-5, write y=y+5] }
  - { at: 10ms, client: b, transaction: [read x, read w, wait 5ms, write x=x-3, write w=w+3] }
  - { at: 500ms, client: z, transaction: [read x, read y, read w] }
  - { at: 600ms, client: z, transaction: [read x, read y, read w] }
