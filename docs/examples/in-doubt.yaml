name: in-doubt
question: What becomes of a transaction whose coordinator crashes at the worst moment?
story: |
  Anna pays 30 into Ben's account in Rome, and Bern coordinates. Bern crashes before it has heard Rome's vote. Ben only
  wants to read his balance, and waits for the lock until Bern is back.
duration: 6s
cluster:
  protocol: transactions
  nodes: [bern, rome]
  settings: { initially: 100, lock-timeout: 5s }
network: { latency: 5ms }
clients: [{ name: anna, timeout: 10s, retry: 10s }, { name: ben, timeout: 10s }]
script:
  - { at: 10ms, client: anna, asks: bern, transaction: [add rome-account=30] }
  - { at: 500ms, client: ben, transaction: [read rome-account] }
faults: [{ at: 33ms, for: 5s, crash: bern }]
slides:
  - title: "Two-phase commit blocks: rome has voted, and only bern can decide"
    arrows: [anna 10ms, ben 500ms]
    messages: { Execute: add 30, Executed: done, Prepare: "prepare?", Prepared: "yes", Inquire: "decision?", Abort: abort }
    lanes: { rome-account written by: locked by }
expect: { latency.write.max@ben: "> 3s" }
