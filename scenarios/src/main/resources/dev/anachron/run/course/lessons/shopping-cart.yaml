title: Both sides write
scenario:
  name: shopping-cart
  duration: 4s
  base: latest
  cluster: { protocol: quorum, nodes: 2, settings: { read-quorum: 1, write-quorum: 1, anti-entropy: 200ms } }
  network: { latency: 10ms }
  clients: [{ name: ann, sees: n1 }, { name: bob, sees: n2 }]
  script:
    - { at: 1100ms, client: ann, write: { cart: tea } }
    - { at: 1300ms, client: bob, write: { cart: jam } }
    - { at: 3s, client: ann, read: cart }
    - { at: 3300ms, client: ann, write: { cart: tea+jam } }
  faults: [{ at: 1s, for: 1s, partition: [[n1, ann], [n2, bob]] }]
  variants:
    versions: { cluster.settings.versions: dotted, cluster.settings.order: own-count }
steps:
  - from: 900ms
    to: 1050ms
    say: This shop chooses availability. It has no leader, and each replica takes writes, even during a partition.
  - to: 1500ms
    say: ann and bob share an empty cart. She saves it with tea in it. A little later he saves it with jam.
  - draws: [versions]
    say: Each write carries its time. When replicas disagree, the one with the later time counts.
  - ask: The partition ends. What is in the cart?
    choices: [tea, jam, Both]
    answer: jam
    to: 3100ms
    say: bob's cart replaces ann's. She was told that her write was done, and nobody is told of the loss.
  - term: Last write wins
    say: This rule makes replicas agree by dropping all writes but one. Writes that did not know of each other are called concurrent.
  - variant: versions
    from: 1500ms
    term: Version vector
    say: We replay this. Now each write carries a version vector. It counts the writes at n1 and at n2 that it knows, itself included. A write replaces only those that it knows.
  - ask: The partition ends. What do the replicas keep?
    choices: [tea, jam, Both]
    answer: Both
    to: 3100ms
    say: Each vector counts a write that the other lacks, so the writes are concurrent. The next reader gets both carts.
  - to: 3900ms
    term: Merging
    say: ann unites the two carts, and saves. Her vector covers both, so her cart replaces them. Payments from one account cannot be merged so. They must happen one after the other.
