name: hazelcast-entry-after-snapshot
question: Does a follower that has installed a snapshot survive the loss of one acknowledgement?
duration: 150s
cluster: { protocol: hazelcast, nodes: 3, settings: { snapshot-every: 10 } }
network: { latency: 2ms, fifo: true }
clients:
  - { name: c1, workload: { register: { keys: 1, reads: 0% } }, rate: 1/s, retry: 1s, timeout: 3s }
faults:
  - { at: 4s, transfer: n1 }
  # n3 falls behind the leader's snapshot. From then on the leader needs it for a majority.
  - { at: 5s, for: 15s, partition: [[n1, n2], [n3]] }
  - { at: 18s, crash: n2 }
  # The acknowledgement of the snapshot arrives, and that of the next entries is lost.
  - at: 20s
    when: { received: InstallSnapshot, on: n3, after: 4ms }
    for: 100ms
    loss: { share: 100%, type: AppendSuccessResponse }
expect: { converged-after: "> 120s" }
variants:
  no-loss: { faults.4: none, expect.converged-after: "<= 10s" }
