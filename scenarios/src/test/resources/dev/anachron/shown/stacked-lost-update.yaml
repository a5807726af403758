duration: 2s
base: read-committed
cluster: { protocol: transactions, nodes: [db], settings: { isolation: read-committed, initially: 0 } }
network: { latency: 10ms }
clients: [{ name: ann }, { name: bob }]
script:
  - { at: 100ms, client: ann, transaction: [read sold, write sold=sold+1] }
  - { at: 500ms, client: ann, transaction: [read sold, write sold=sold+1] }
  - { at: 500100us, client: bob, transaction: [read sold, write sold=sold+1] }
expect: { cursor-stability: violated }
variants:
  snapshots:
    cluster.settings.isolation: snapshot-isolation
    expect: { cursor-stability: holds }
