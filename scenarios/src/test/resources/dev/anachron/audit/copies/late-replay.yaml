name: late-replay
question: Does a customer see the address that she has just saved?
seed: 1
duration: 3s
cluster: { protocol: primary-backup, nodes: 3, settings: { replay-after: 200ms } }
network: { latency: 2ms }
clients:
  - { name: ann, workload: register, rate: 10/s, consistency: eventual, routing: roaming }
expect: { read-your-writes: violated }
