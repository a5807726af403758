duration: 1s
cluster: { protocol: quorum, nodes: 3 }
clients: [{ name: ann, sees: n1 }]
script:
  - { at: 100ms, client: ann, insert: { cart: apricots-and-almonds } }
  - { at: 200ms, client: ann, insert: { cart: tea } }
  - { at: 300ms, client: ann, insert: { cart: wine } }
slides: [{ arrows: [ann 200ms, ann 300ms], messages: { Put: copy } }]
