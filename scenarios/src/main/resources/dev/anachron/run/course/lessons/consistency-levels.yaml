title: How fresh must an answer be?
scenario:
  name: consistency-levels
  duration: 5s
  base: eventual
  cluster: { protocol: raft, nodes: 3, settings: { preferred: 1, max-staleness: 500ms, pre-vote: true } }
  network: { latency: 10ms }
  clients: [{ name: ann }, { name: bob, consistency: eventual, routing: sticky, when-behind: leader }]
  script:
    - { at: 1s, client: ann, write: { x: 1 }, asks: n1 }
    - { at: 2010ms, client: ann, write: { x: 2 }, asks: n1 }
    - { at: 2200ms, client: bob, read: x, asks: n3 }
    - { at: 3s, client: bob, read: x, asks: n3 }
  faults: [{ at: 2s, for: 2s, partition: [[n1, n2], [n3]] }]
  expect: { stale-reads: "= 2" }
  variants:
    bounded: { clients.bob.consistency: bounded, expect: { stale-reads: "= 1" } }
    strong: { clients.bob: { name: bob }, script.3.asks: n1, script.4: none, expect: { linearizable: holds } }
steps:
  - from: 1900ms
    to: 2150ms
    say: A cable breaks, and no message passes between n3 and the other servers. Clients still reach all three. Then ann writes 2 at the leader n1.
  - to: 3100ms
    say: bob reads at n3 twice. It answers at once, with a stale value.
  - ask: Nobody writes again, and the cable is repaired. Will n3 ever hold 2?
    answer: Yes
    to: 4500ms
    say: The leader repeats a copy until the follower confirms it.
  - term: Eventual consistency
    say: If writes stop, all replicas agree in the end. Until then a read may be stale by any amount. That suits data such as likes.
  - variant: bounded
    from: 2150ms
    term: Bounded staleness
    say: We replay this. This time bob demands an answer that is at most 0.5 s out of date. A replica knows when it last heard the leader.
  - ask: The cable broke 0.2 s ago. What does bob get?
    choices: [1, 2, No answer]
    answer: 1
    to: 2300ms
    say: n3 lacks at most the writes of the last moments. The value is stale, but within his limit.
  - ask: After a whole second he asks n3 again, and can ask others if it refuses. What does he get in the end?
    choices: [1, 2, No answer]
    answer: 2
    to: 3400ms
    say: n3 cannot count the writes that it missed, and has not heard the leader for too long. It turns him away, and he asks the leader.
  - variant: strong
    from: 2150ms
    to: 2400ms
    term: Strong consistency
    say: The replicas behave like one server, so no read is stale. Here bob asks the leader, which first makes sure that it still leads. A later lesson gives the exact rule.
