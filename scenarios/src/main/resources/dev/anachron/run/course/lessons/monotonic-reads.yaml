title: One server, and then three
scenario:
  name: monotonic-reads
  duration: 5s
  base: three
  cluster: { protocol: primary-backup, nodes: 3, settings: { failover: none, heartbeat: 10s } }
  network: { latency: 10ms, links: { n1->n3: 1s } }
  clients: [{ name: ann }, { name: bob, consistency: eventual, routing: sticky }]
  script:
    - { at: 100ms, client: ann, write: { x: 1 }, asks: n1 }
    - { at: 3s, client: ann, write: { x: 2 }, asks: n1 }
    - { at: 3200ms, client: bob, read: x, asks: n2 }
    - { at: 3400ms, client: bob, read: x, asks: n3 }
  expect: { monotonic-reads: violated }
  variants:
    one:
      cluster.nodes: 1
      network: { latency: 10ms }
      script: [{ at: 100ms, client: ann, write: { x: 1 } }, { at: 300ms, client: bob, read: x }]
      expect: { linearizable: holds }
    remembering: { clients.bob.guarantee: monotonic-reads, clients.bob.when-behind: leader, expect: { monotonic-reads: holds } }
steps:
  - variant: one
    say: n1 is a server, a computer that stores data. ann and bob are its clients. They talk to it by sending messages.
  - to: 200ms
    say: ann tells n1 to store the number 1 under the name x. This is a write. n1 answers that it is done.
  - to: 400ms
    say: bob asks n1 for x. This is a read. With one server, everybody sees the same. But if it fails, nobody sees anything.
  - variant: three
    messages: { Replicate: copy }
    to: 2900ms
    term: Replication
    say: So we keep x on three servers, called replicas. n1 takes each write and sends copies. It is the leader, drawn filled, and n2 and n3 are its followers.
  - to: 3100ms
    say: Now ann writes 2. n3 is far away, so its copy travels for a whole second.
  - to: 3300ms
    say: bob reads at n2, and gets 2.
  - ask: A moment later, bob reads at n3. What does he get?
    choices: [1, 2, An error]
    answer: 1
    to: 3500ms
    say: n3 answers with what it has. It cannot know that a newer value is on its way.
  - term: Stale read
    say: A read is stale if it misses a write that was already done. This one is worse, since bob saw 2 and then 1.
  - variant: remembering
    from: 3300ms
    say: We replay that read with a new rule. Each read of bob now names the newest write that he has seen.
  - ask: bob asks n3 again. Can n3 tell that it is behind?
    answer: Yes
    to: 3700ms
    say: bob names a write that n3 lacks. So n3 turns him away, and he gets 2 from the leader.
  - term: Monotonic reads
    say: This is the promise that a client never sees an older value after a newer one. Always asking the same replica keeps it, too.
