# The question of the scenario monotonic-reads as a script: one like, whose copy is slow, and two reads.
question: Can a counter that only grows go backwards before your eyes?
duration: 2s
base: any-replica
cluster: { protocol: primary-backup, nodes: 2 }
network: { latency: 1ms, links: { n1->n2: 100ms, n2->bob: 10ms } }
clients: [{ name: ann }, { name: bob, consistency: eventual }]
script:
  - { at: 500ms, client: ann, asks: n1, add: { likes: 10 } }  # so that no count can be taken for a version
  - { at: 1s, client: ann, asks: n1, add: { likes: 1 } }
  - { at: 1010ms, client: bob, asks: n1, read: likes }
  - { at: 1095ms, client: bob, asks: n2, read: likes }
expect: { monotonic-reads: violated }
variants:
  version-token: { clients.bob.guarantee: monotonic-reads, expect: { monotonic-reads: holds } }
slides:
  - title: A replica must not answer with less than the client has seen
    arrows: [ann 1s, bob 1.01s, bob 1.095s]
    variants: [any-replica, version-token]
    messages: { Replicate: copy }
    lanes: { done: v }
    headings:
      - "n2 is behind: bob sees 11, then 10."
      - "bob demands version 2, so n2 refuses."
    reveal: true
