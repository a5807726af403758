name: hazelcast-earlier-term
question: Does a leader count an acknowledgement that was meant for its earlier term?
duration: 75s
cluster: { protocol: hazelcast, nodes: 5 }
network: { latency: 2ms, fifo: true }
clients:
  - { name: c1, sees: n1, workload: { register: { keys: 1, reads: 0%, until: 9s } }, rate: 2/s }
  - { name: c2, sees: n1, retry: 2s }
script:
  - { at: 41s, client: c2, write: { x: 1 } }
faults:
  - { at: 4s, transfer: n1 }
  # Only n2 gets the next entries, and its acknowledgements stall.
  - { at: 6s, for: 35500ms, jam: { from: n2, to: n1 } }
  - { at: 6s, for: 30s, partition: [[n1, n2], [n3, n4, n5]] }
  # Another leader replaces those entries in n1, and hands back to it.
  - { at: 35s, for: 5500ms, partition: { links: [n1->n2, n2-n3, n2-n4, n2-n5] } }
  - { at: 40s, transfer: n1 }
  # The write of c2 reaches only n4. Then the old acknowledgements arrive.
  - { at: 40500ms, partition: { links: [n1->n2, n1-n3, n1-n5, n4-n2, n4-n3, n4-n5] } }
  - { at: 42s, crash: n1 }
expect: { durability: violated }
variants:
  lost-instead-of-late:
    faults.2: { at: 6s, for: 35500ms, loss: { share: 100%, from: n2, to: n1 } }
    expect.durability: holds
