title: Which write was the last?
scenario:
  name: lww-clock-skew
  duration: 2s
  base: clocks
  cluster: { protocol: quorum, nodes: 3, settings: { order: clock }, clocks: { n1: { offset: 2s } } }
  network: { latency: 10ms }
  clients: [{ name: ann, sees: n1 }, { name: bob, sees: n2 }]
  script:
    - { at: 100ms, client: ann, write: { x: 1 } }
    - { at: 1100ms, client: bob, write: { x: 2 } }
    - { at: 1500ms, client: bob, read: x }
  expect: { linearizable: violated }
  variants:
    counted: { cluster.settings.order: read-first, expect: { linearizable: holds } }
steps:
  - messages: { Put: copy }
    draws: [versions]
    to: 300ms
    term: Timestamp
    say: ann writes 1 at n1. The server that takes a write marks it with the time on its own clock. Replicas keep the value with the greatest timestamp.
  - term: Clock skew
    say: No two clocks agree exactly. That of n1 is 2 s ahead, so it marked her write with 2.11 s when the true time was 0.11 s.
  - ask: One second later, bob writes 2 at n2. Then he reads. What does he get?
    choices: [1, 2, An error]
    answer: 1
    to: 1700ms
    say: His write gets the timestamp 1.11 s, so ann's seems a second newer. Every replica drops his 2, though he is told that it is done.
  - variant: counted
    messages: { Put: copy, Get: "your number?", GetReply: my number }
    from: 300ms
    say: We replay this. Now a server first asks a majority for the greatest number that a write has, and gives the new write the next one.
  - ask: The clock of n1 is still wrong. Does bob's write survive?
    answer: Yes
    to: 1300ms
    say: That majority knows ann's write, so his gets a greater number. It costs another round of messages.
  - term: Logical clock
    say: A counter that orders events by what was known before them, and not by the time of day.
