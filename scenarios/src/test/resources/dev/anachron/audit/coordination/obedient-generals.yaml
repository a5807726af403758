name: obedient-generals
duration: 500ms
cluster: { protocol: generals, nodes: 4, settings: { traitors: 1, disloyal-commander: true, bugs: [obey-at-once] } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: register, rate: 20/s }
expect: { agreement: holds }
