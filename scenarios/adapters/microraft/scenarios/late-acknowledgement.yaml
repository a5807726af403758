name: microraft-late-acknowledgement
question: Does a linearizable query count an answer that was sent before the query began?
seed: 2
duration: 19s
cluster: { protocol: microraft, nodes: 3 }
network: { latency: 2ms, fifo: true }
clients:
  - { name: c1, workload: { register: { keys: 1, reads: 100% } }, rate: 20/s, timeout: 300ms }
  - { name: c2, workload: { register: { keys: 1, reads: 0% } }, rate: 2/s, timeout: 500ms }
faults:
  # Processes do not start in the same millisecond, so their periodic tasks are not in step.
  - { at: 1900ms, for: 450ms, pause: followers }
  # The connections between the leader and its followers stall. No message between nodes is lost.
  - { at: 6100ms, for: 11800ms, jam: { from: followers, to: leader } }
  - { at: 6300ms, for: 11700ms, jam: { from: leader, to: followers } }
  - { at: 6300ms, for: 11700ms, partition: { from: c1, to: followers } }
expect: { linearizable: holds }
