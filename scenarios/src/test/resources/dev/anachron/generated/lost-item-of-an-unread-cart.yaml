# An insertion is lost from a cart that nobody reads.
duration: 5s
cluster: {protocol: quorum, nodes: 2, settings: {read-quorum: 1, write-quorum: 1, versions: last-write-wins, anti-entropy: 200ms}}
clients: [{name: a},{name: b}]
faults: [{at: 1s, for: 2s, partition: [[n1, a], [n2, b]]}]
script:
 - {at: 200ms, client: a, asks: n1, read: other}
 - {at: 1500ms, client: a, asks: n1, insert: {cart: jam}}
 - {at: 2000ms, client: b, asks: n2, insert: {cart: egg}}
