title: The leader crashes
scenario:
  name: async-failover
  duration: 4s
  base: async
  cluster: { protocol: primary-backup, nodes: 3, settings: { replication: async } }
  network: { latency: 10ms }
  clients: [{ name: ann, retry: 1s, timeout: 3s }]
  script:
    - { at: 500ms, client: ann, write: { x: 1 }, asks: n1 }
    - { at: 1010ms, client: ann, write: { x: 2 }, asks: n1 }
    - { at: 3s, client: ann, read: x, asks: n2 }
  faults: [{ at: 1s, for: 100ms, partition: [[n1], [n2, n3]] }, { at: 1080ms, crash: n1 }]
  expect: { durability: violated }
  variants:
    semi-sync: { cluster.settings.replication: semi-sync, expect: { durability: holds } }
steps:
  - messages: { Replicate: copy }
    draws: [roles]
    from: 490ms
    to: 700ms
    say: Databases often call the leader the primary, and its followers backups. The answer "done" is called an acknowledgement.
  - to: 1045ms
    term: Asynchronous replication
    say: This primary acknowledges a write without waiting for its backups. Here the copies of ann's 2 are lost in a short partition.
  - to: 1120ms
    term: Failover
    say: Then n1 crashes. When the backups no longer hear it, one of them will take over.
  - ask: ann reads at the new primary. What does she get?
    choices: [1, 2, An error]
    answer: 1
    to: 3200ms
    say: Only n1 had the 2. The store goes on without it.
  - term: Durability
    say: This is the promise that an acknowledged write is never lost. Replication alone does not keep it.
  - variant: semi-sync
    from: 990ms
    term: Semi-synchronous replication
    say: We replay this. Now the primary waits until one backup confirms its copy.
  - ask: ann writes 2, and the same faults happen. Does n1 acknowledge her write?
    answer: No
    to: 1120ms
    say: No backup confirms it. ann knows that her write may be missing.
  - from: 2s
    to: 3200ms
    say: She repeats it at the new primary, and nothing is lost. This survives one crash, if the most complete backup takes over. Waiting for all backups survives more, but one failure then stops all writes.
