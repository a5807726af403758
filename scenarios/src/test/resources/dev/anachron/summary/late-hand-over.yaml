question: Is a lease read safe when a hand-over message arrives late?
duration: 5s
cluster: { protocol: raft, nodes: 3, settings: { reads: lease, bugs: [transfer-keeps-lease] } }
clients:
  - { name: reader, workload: { register: { reads: 100% } }, rate: 200/s }
  - { name: writer, workload: { register: { reads: 0% } }, rate: 100/s, retry: 20ms }
faults:
  - { at: 1ms, timeout: n1 }
  - { at: 900ms, for: 1100ms, hold: { type: TimeoutNow } }
  - { at: 1s, transfer: n2 }
  - { at: 2001ms, for: 1s, partition: [[n1, reader], [n2, n3, writer]] }
