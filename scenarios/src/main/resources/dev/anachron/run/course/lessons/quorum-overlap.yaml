title: Ask several replicas
scenario:
  name: quorum-overlap
  duration: 5s
  base: one
  cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 2, read-repair: none, replica-timeout: 2s } }
  network: { latency: 10ms }
  clients: [{ name: ann, sees: n1, retry: 3s, timeout: 3s }, { name: bob }]
  script:
    - { at: 100ms, client: ann, write: { x: 1 } }
    - { at: 1100ms, client: ann, write: { x: 2 } }
    - { at: 1500ms, client: bob, read: x, asks: n3 }
  faults: [{ at: 1s, partition: { links: [n1-n3] } }]
  expect: { stale-reads: "= 1" }
  variants:
    two: { cluster.settings.read-quorum: 2, expect: { linearizable: holds } }
    repair: { cluster.settings.read-quorum: 2, cluster.settings.read-repair: blocking, expect: { linearizable: holds } }
    unfinished:
      cluster.settings.read-quorum: 2
      network.types: { Put: 800ms }
      script.+: { at: 1300ms, client: bob, read: x, asks: n1 }
      expect: { linearizable: violated }
steps:
  - messages: { Put: copy, PutReply: stored }
    draws: [quorums]
    from: 1050ms
    to: 1300ms
    term: Write quorum
    say: There are N = 3 replicas and no leader. A write is done when W = 2 have it. The link from n1 to n3 is cut, so n3 misses ann's 2.
  - to: 1600ms
    term: Read quorum
    say: A read waits for R replicas, and returns the newest of their values. With R = 1, n3 answers alone, and bob gets a stale value.
  - variant: two
    messages: { Put: copy, Get: "your x?", GetReply: my x }
    from: 1300ms
    ask: What is the smallest R with which no read misses a write that is done?
    choices: [1, 2, 3]
    answer: 2
    to: 1600ms
    say: Any two replicas include one that has the write. Its value wins because it is the newest, even if most answers are older.
  - term: Quorum overlap
    say: If R + W > N, the R replicas of a read always include one of the W that have a write. Here n2 is in both quorums. With smaller ones, a read can miss all of them.
  - variant: unfinished
    from: 1050ms
    to: 1400ms
    say: Keep R = 2 and W = 2, but let copies be slow. ann's write is not done yet. bob asks n1 and n2, and gets 2.
  - ask: Can his next read return 1?
    answer: Yes
    to: 1600ms
    say: n3 and n2 both still hold 1. So overlapping quorums alone are not linearizable.
  - variant: repair
    from: 1300ms
    to: 1700ms
    term: Read repair
    say: Here is the earlier run again, in which n3 missed the write. A read can copy the newest value to such a replica. If it answers only once W have it, no later read goes back.
