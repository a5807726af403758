name: kraft-busy-observer
question: Does an observer that is cut off wait without using the processor?
duration: 7s
cluster: { protocol: kraft, nodes: 2, settings: { observers: 1, busy-loop-throws: true }, on-exception: crash }
network: { latency: 2ms }
faults:
  - { at: 3s, partition: [[n1], [n2]] }
expect: { no-exceptions: violated }
variants:
  connected: { faults.1: none, expect.no-exceptions: holds }
