# A stale read shows a removed item, which a client then adds again.
duration: 5s
cluster: {protocol: quorum, nodes: 2, settings: {read-quorum: 1, write-quorum: 1, versions: last-write-wins, anti-entropy: 200ms}}
clients: [{name: a},{name: b}]
faults: [{at: 1s, for: 2s, partition: [[n1, a], [n2, b]]}]
script:
 - {at: 500ms, client: a, asks: n1, insert: {cart: tea}}
 - {at: 1500ms, client: b, asks: n2, remove: {cart: tea}}
 - {at: 2500ms, client: a, asks: n1, read: cart}
 - {at: 4000ms, client: a, asks: n1, insert: {cart: tea}}
