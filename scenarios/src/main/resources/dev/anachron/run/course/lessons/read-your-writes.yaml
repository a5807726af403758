title: Save, then reload
scenario:
  name: read-your-writes
  duration: 5s
  base: plain
  cluster: { protocol: primary-backup, nodes: 3, settings: { failover: none, heartbeat: 10s } }
  network: { latency: 10ms, links: { n1->n3: 1s } }
  clients:
    - { name: ann, consistency: eventual, routing: sticky, guarantee: monotonic-reads, when-behind: leader }
    - { name: bob, consistency: eventual, routing: sticky, guarantee: read-your-writes }
  script:
    - { at: 100ms, client: ann, write: { x: 1 }, asks: n1 }
    - { at: 3s, client: ann, write: { x: 2 }, asks: n1 }
    - { at: 3200ms, client: ann, read: x, asks: n3 }
    - { at: 3600ms, client: bob, read: x, asks: n3 }
  expect: { read-your-writes: violated }
  variants:
    remembering: { clients.ann.guarantee: read-your-writes, expect: { read-your-writes: holds } }
steps:
  - messages: { Replicate: copy }
    from: 2900ms
    to: 3100ms
    say: ann changes her profile picture x from 1 to 2. Again, the copy for n3 is slow.
  - say: She uses the rule of the last lesson, so each read names the newest write that she has read. She has read nothing so far.
  - ask: She reloads the page, and her read goes to n3. Does she get picture 2?
    answer: No
    to: 3300ms
    say: Her read demands nothing, so n3 answers with 1. To ann, her change seems lost.
  - variant: remembering
    from: 3100ms
    to: 3500ms
    term: Read your writes
    say: This promise says that a client sees its own writes. Now each read names the client's last write. n3 lacks it, so ann asks the leader.
  - ask: bob has the same promise, and reads at n3. What does he get?
    choices: [1, 2]
    answer: 1
    to: 3700ms
    say: The write was ann's. The promise says nothing about the writes of others.
  - term: Session consistency
    say: A promise about what reads return is called consistency. This kind joins both promises. You see your own writes, and never go back in time. Other clients may still get stale values.
