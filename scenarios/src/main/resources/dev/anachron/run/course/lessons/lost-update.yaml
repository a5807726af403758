title: Two sales at once
scenario:
  name: lost-update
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
      # bob gives up before he would repeat by himself, so that his card shows the abort.
      clients.bob.timeout: 50ms
      script.+: { at: 900ms, client: bob, transaction: [read sold, write sold=sold+1] }
      expect: { cursor-stability: holds }
steps:
  - to: 50ms
    say: This is one database, without replicas. It counts the tickets that a shop has sold.
  - to: 300ms
    term: Transaction
    say: A sale reads the number, and writes one more. These steps form a transaction. Either all take effect (it commits), or none does (it aborts).
  - term: Isolation level
    say: The level says what transactions see of each other. This database uses "read committed", so a read gets the last committed value.
  - ask: ann and bob each sell a ticket at the same moment. What is the number afterwards?
    choices: [1, 2, 3]
    answer: 2
    to: 800ms
    say: Both read 1, and both write 2. Three tickets are gone, and two are counted.
  - term: Lost update
    say: A transaction overwrites a change that it has not seen. Look for it wherever a write depends on an earlier read.
  - variant: snapshots
    from: 300ms
    term: Snapshot isolation
    say: We replay this. At this level a transaction sees the data as it was at its start. It may write only what nobody has changed since.
  - ask: Do both sales commit at the first attempt?
    answer: No
    to: 600ms
    say: ann's commits first. bob's would overwrite her change, so it aborts. His sale has failed, and he must start again.
  - to: 1300ms
    term: Serializable
    say: bob tries again, and the number is right. The stricter level "serializable" always gives the result of running transactions one after the other.
