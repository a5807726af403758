# The removal leaves in the instant of the answer, so it cannot explain the empty cart.
duration: 1s
cluster: { protocol: primary-backup, nodes: 2, settings: { replay-after: 300ms } }
clients:
  - { name: c1, consistency: { reads: eventual } }
  - { name: c2 }
script:
  - { at: 100ms, client: c1, insert: { cart: milk } }
  - { at: 300ms, client: c1, read: cart, asks: n2 }
  - { at: 300ms, client: c1, remove: { cart: milk } }
variants:
  other-client:
    script:
      - { at: 100ms, client: c1, insert: { cart: milk } }
      - { at: 300ms, client: c1, read: cart, asks: n2 }
      - { at: 302020us, client: c2, remove: { cart: milk } }
  during-the-read:
    script:
      - { at: 100ms, client: c1, insert: { cart: milk } }
      - { at: 300ms, client: c1, read: cart, asks: n2 }
      - { at: 301ms, client: c2, remove: { cart: milk } }
