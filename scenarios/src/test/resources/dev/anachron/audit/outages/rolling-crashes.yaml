name: rolling-crashes
question: Does the service stay up during maintenance?
seed: 1
duration: 5s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 20/s, count: 2 }
faults:
  - { at: 1s, for: 1400ms, crash: n1 }
  - { at: 1600ms, for: 1400ms, crash: n2 }
  - { at: 2200ms, for: 1400ms, crash: n3 }
expect: { unavailable-for: "> 1000ms" }
