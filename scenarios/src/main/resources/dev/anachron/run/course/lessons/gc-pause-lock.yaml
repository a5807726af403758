title: Taking turns
scenario:
  name: gc-pause-lock
  duration: 3s
  base: plain
  cluster: { protocol: lock, nodes: [lock, storage], settings: { lease: 1s, fencing: none } }
  network: { latency: 10ms }
  clients: [{ name: ann, retry: 5s, timeout: 5s }, { name: bob }]
  script:
    - { at: 100ms, client: ann, acquire: lock }
    - { at: 300ms, client: ann, locked-write: { x: 1 } }
    - { at: 1500ms, client: bob, acquire: lock }
    - { at: 1700ms, client: bob, locked-write: { x: 2 } }
  faults: [{ at: 250ms, for: 1750ms, pause: { on: ann, within: handler } }]
  expect: { mutual-exclusion: violated }
  variants:
    fencing: { cluster.settings.fencing: token, expect: { mutual-exclusion: holds } }
steps:
  - term: Lock
    say: Only one client at a time may write to the storage. A lock server decides whose turn it is. It checks and gives in one step, so two clients cannot both win. On several servers, that needs consensus.
  - to: 200ms
    term: Lease
    say: ann acquires the lock, with a running number called a token. She gets it for only 1 s, a lease, so that her crash would not block everybody.
  - to: 400ms
    say: She checks her lease, and is about to send a write of 1. Just then her program pauses, as programs do to clean up their memory.
  - ask: bob will ask for the lock in 1.1 s, and ann will not have given it back. Does he get it?
    answer: Yes
    to: 1800ms
    say: Her lease has ended. He gets token 2, and writes 2.
  - ask: ann's program goes on where it stopped. What does the storage hold afterwards?
    choices: [1, 2]
    answer: 1
    to: 2300ms
    say: She had already checked her lease. Her late write destroys his.
  - variant: fencing
    from: 1800ms
    ask: We replay this. Who could stop her write reliably?
    choices: [ann, The lock server, The storage]
    answer: The storage
    to: 2300ms
    say: ann can pause after any check, and the lock server never sees the write. The storage has seen token 2, and can refuse her token 1.
  - term: Fencing token
    say: Each write carries its token, and the storage refuses older ones than it has seen. Her write could still come before his first one, unless the lock server registers each new token at the storage.
