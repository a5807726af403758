name: audit-of-some-accounts
duration: 1s
cluster: { protocol: transactions, nodes: 1, settings: { initially: 100 } }
clients: [{ name: teller }, { name: auditor }]
script:
  - { at: 10ms, client: auditor, transaction: [read x, read y] }
  - { at: 100ms, client: teller, transaction: [read x, read z, write x=x-5, write z=z+5] }
  - { at: 200ms, client: auditor, transaction: [read x, read y] }
