name: check-then-write
seed: 1
duration: 1s
cluster: { protocol: quorum, nodes: 3 }
clients:
  - { name: ann }
  - { name: bob }
script:
  - { at: 100ms, client: ann, read: seat }
  - { at: 110ms, client: bob, read: seat }
  - { at: 200ms, client: ann, write: { seat: 1 } }
  - { at: 300ms, client: bob, write: { seat: 2 } }
about: double-claims
expect: { double-claims: "> 0" }
