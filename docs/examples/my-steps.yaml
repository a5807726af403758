title: A slow copy
scenario:                             # or the name of its file; 'site' checks its expectations
  duration: 2s
  cluster: { protocol: primary-backup, nodes: 2, settings: { failover: none, heartbeat: 10s } }
  network: { latency: 10ms, links: { n1->n2: 1s } }
  clients: [{ name: ann, consistency: eventual, routing: sticky }]
  script:
    - { at: 100ms, client: ann, write: { x: 1 }, asks: n1 }
    - { at: 300ms, client: ann, read: x, asks: n2 }
  expect: { stale-reads: "= 1" }
steps:
  - variant: base                     # this key and the next two last until a step changes them
    messages: { Replicate: copy }     # labels; other messages between nodes are hidden
    draws: [roles]                    # details of the picture
    from: 50ms                        # default: where the last step of this variant ended
    to: 200ms
    say: ann writes 1. The copy for n2 is slow.
  - ask: What does she read at n2?    # the step plays after the choice
    choices: [1, Nothing]             # default: Yes and No
    answer: Nothing
    to: 400ms
    say: The copy is still on its way.
  - term: Stale read
    say: It misses a write that was done.
  - chart: where-the-time-went        # or 'experiment: NAME', for the curve of that scenario's sweep
    say: Neither request waited for the copy.
