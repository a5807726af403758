duration: 5s
cluster: { system: postgresql, nodes: 2, settings: { replay-after: 30ms } }
network: { latency: { uniform: 1ms..8ms } }
clients:
  - { name: c, workload: counter, consistency: { reads: standby } }
expect: { read-your-writes: violated }
variants:
  apply: { cluster.settings.synchronous_commit: remote_apply, expect: { read-your-writes: holds } }
