name: hazelcast-restarted-followers
question: Do followers that were restarted once still stand for election?
duration: 100s
cluster: { protocol: hazelcast, nodes: 3 }
network: { latency: 2ms, fifo: true }
clients:
  - { name: c1, workload: register, rate: 1/s, retry: 300ms, timeout: 3s }
faults:
  - { at: 10s, rolling-restart: { on: followers, down: 1s, every: 10s } }
  - { at: 40s, crash: leader }
expect: { converged-after: "<= 40s" }
