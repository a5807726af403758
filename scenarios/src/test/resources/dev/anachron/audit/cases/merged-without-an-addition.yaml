name: merged-without-an-addition
duration: 4s
cluster: { protocol: gossip, nodes: 2 }
clients: [ {name: a}, {name: b}, {name: z} ]
script:
  - { at: 100ms, client: a, add: {k: 5}, asks: n1 }
  - { at: 200ms, client: b, add: {k: 1}, asks: n2 }
  - { at: 300ms, client: a, insert: {s: 1}, asks: n1 }
  - { at: 400ms, client: b, insert: {s: 2}, asks: n2 }
  - { at: 900ms, client: z, read: k, asks: n2 }
  - { at: 950ms, client: z, read: s, asks: n2 }
faults:
  - { at: 1ms, for: 1s, partition: [[n1],[n2]] }
