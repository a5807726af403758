name: altered-command
seed: 1
duration: 2s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 2ms }
clients:
  - { name: c, workload: register, rate: 15/s, count: 2 }
faults:
  - { at: 1s, for: 500ms, corrupt: { share: 40%, undetected: true, type: AppendEntries } }
expect: { state-machine-safety: violated }
